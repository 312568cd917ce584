package io.gregor.itest.requests;

import io.gregor.itest.ForwardedChanges;
import io.gregor.itest.Quick;
import io.gregor.itest.SharedNode;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.Test;

@Quick
class ForwardedChangesAreVisibleIT {
    @Test
    void theNextRequestSeesEachChange() throws Exception {
        try (Admin admin =
                Admin.create(Map.of("bootstrap.servers", SharedNode.borrow().bootstrap()))) {
            new ForwardedChanges(admin).assertVisibleAtOnce();
        }
    }
}
