import io.gregor.junit.GregorCluster;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class Gregor1 {
    @RegisterExtension
    static final GregorCluster KAFKA = GregorCluster.builder().topic("orders", 1).build();

    @Test
    void sendsAndReceives() throws Exception {
        Suite.sendAndReceive(KAFKA.bootstrapServers());
    }
}
