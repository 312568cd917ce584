package io.gregor.compiler;

import aQute.bnd.osgi.Builder;
import aQute.bnd.osgi.Constants;
import aQute.bnd.osgi.FileResource;
import aQute.bnd.osgi.Jar;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Has bnd add the manifest and the descriptions of the components, as it does in a plugin's project. Immutable. */
final class BundleJar {
    private static final Map<String, String> INSTRUCTIONS = Map.of(
            Constants.IMPORT_PACKAGE, "!org.jspecify.annotations,*",
            Constants.FIXUPMESSAGES, "\"The default package*\";is:=ignore", // a file needs no package
            Constants.NOIMPORTJAVA, "true",
            Constants.NOEXTRAHEADERS, "true",
            Constants.REMOVEHEADERS, Constants.PRIVATE_PACKAGE);

    private BundleJar() {}

    /** The same source gives the same bytes. The jar has the source too, so that an operator can read what runs. */
    static void write(Path classes, Path source, List<Path> classPath, Map<String, String> headers, Path target)
            throws SourceException, IOException {
        try (Builder bnd = new Builder();
                Jar jar = new Jar(classes.toFile())) {
            INSTRUCTIONS.forEach(bnd::setProperty);
            headers.forEach(bnd::setProperty);
            for (Path library : classPath) {
                bnd.addClasspath(library.toFile());
            }
            bnd.setJar(jar);
            jar.setManifest(bnd.calcManifest());
            if (!bnd.getErrors().isEmpty()) {
                throw new SourceException(
                        source.getFileName() + ": " + String.join("; ", bnd.getErrors()),
                        "correct the component's annotations and save the file again");
            }
            jar.putResource("OSGI-OPT/src/" + source.getFileName(), new FileResource(source));
            jar.setReproducible("true");
            jar.write(target.toFile());
        } catch (SourceException | IOException | RuntimeException known) {
            throw known;
        } catch (Exception ofBnd) {
            throw new IOException(ofBnd);
        }
    }
}
