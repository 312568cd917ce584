package io.gregor.transport.internal.security;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class SecurityBundlesTest {
    /** The bundle id of a class that no bundle loaded. */
    private static final long NONE = -1;

    @Test
    void aBundleIsInUseUntilItsLastPartIsClosed() {
        SecurityBundles bundles = new SecurityBundles();

        bundles.opened("layer");
        bundles.opened("authenticator");
        bundles.closed("layer");
        assertThat(bundles.inUse(NONE)).isEqualTo(1);
        bundles.closed("authenticator");
        bundles.closed("authenticator");

        assertThat(bundles.inUse(NONE)).isZero();
        assertThat(bundles.inUse(7)).isZero();
    }
}
