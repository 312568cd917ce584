import io.gregor.api.shell.StatusLine;
import io.gregor.api.shell.StatusProvider;
import java.util.List;

/** Reminds everybody who asks for the status, for as long as this file is deployed. */
public final class Maintenance implements StatusProvider {
    @Override
    public List<StatusLine> status() {
        return List.of(StatusLine.of(StatusLine.Level.NOTICE, "maintenance", "", "Ann changes disks", "log-dir:list"));
    }
}
