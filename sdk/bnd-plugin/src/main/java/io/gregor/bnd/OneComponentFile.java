package io.gregor.bnd;

import static java.nio.charset.StandardCharsets.UTF_8;

import aQute.bnd.osgi.Analyzer;
import aQute.bnd.osgi.Constants;
import aQute.bnd.osgi.EmbeddedResource;
import aQute.bnd.service.AnalyzerPlugin;
import java.io.InputStream;
import java.util.Set;

/**
 * Joins a bundle's component descriptions, because Declarative Services searches the jar and creates an XML parser for
 * each file that the manifest names. The single files stay in the jar, where the test kit looks them up by class.
 * In the joined file, a component that names no configuration takes none. Immutable.
 */
public final class OneComponentFile implements AnalyzerPlugin {
    private static final String JOINED = "OSGI-INF/components.xml";

    /** For bnd. */
    public OneComponentFile() {}

    /** After the plugin that writes the descriptions. */
    @Override
    public int ordering() {
        return 1;
    }

    @Override
    public boolean analyzeJar(Analyzer bundle) throws Exception {
        Set<String> files = bundle.getParameters(Constants.SERVICE_COMPONENT).keySet();
        if (files.size() > 1) {
            StringBuilder joined = new StringBuilder("<components>\n");
            for (String file : files) {
                joined.append(element(bundle, file));
            }
            bundle.getJar().putResource(JOINED, new EmbeddedResource(joined + "</components>\n", 0));
            bundle.setProperty(Constants.SERVICE_COMPONENT, JOINED);
        }
        return false; // the classes need no new analysis
    }

    private static String element(Analyzer bundle, String file) throws Exception {
        try (InputStream in = bundle.getJar().getResource(file).openInputStream()) {
            String xml = new String(in.readAllBytes(), UTF_8);
            int start = xml.indexOf("<scr:component ");
            if (start < 0) {
                throw new IllegalArgumentException("file=" + file + " needs the namespace scr, or it would be ignored");
            }
            return withoutUnusedConfiguration(xml.substring(start));
        }
    }

    /** By default, Declarative Services asks Configuration Admin twice for each component. */
    private static String withoutUnusedConfiguration(String element) {
        boolean namesConfiguration = element.substring(0, element.indexOf('>')).contains(" configuration-");
        return namesConfiguration ? element : element.replaceFirst(" ", " configuration-policy=\"ignore\" ");
    }
}
