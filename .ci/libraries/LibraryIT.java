package com.example;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gregor.testsupport.ApiClient;
import io.gregor.testsupport.GregorNode;
import java.io.IOException;
import java.util.jar.JarFile;
import org.junit.jupiter.api.Test;

class LibraryIT {
    @Test
    void embeddedLibrariesWorkInANode() {
        String schema = "{\"type\": \"record\", \"name\": \"Order\", \"fields\": []}";
        try (GregorNode node = GregorNode.builder().projectPlugin().build().start();
                ApiClient client = node.connect()) {
            assertEquals(UTF_8.encode("Order"), client.call(10_101, 0, UTF_8.encode(schema)));
        }
    }

    @Test
    void onlyThePackagesOfOwnCodeAreMandatory() throws IOException {
        try (JarFile jar = new JarFile("target/greeter-1.0.0.jar")) {
            String imports = jar.getManifest().getMainAttributes().getValue("Import-Package");
            assertTrue(imports.contains("javax.crypto;resolution:=mandatory"), imports);
            assertTrue(imports.contains("org.tukaani.xz;resolution:=optional"), imports);
        }
    }
}
