package io.gregor.itest.operator.text;

import org.osgi.framework.FrameworkUtil;

/** The class of the library that is rolled out. Its package is its own, so that no copied library stands in. Immutable. */
public final class Text {
    private Text() {}

    public static int majorVersion() {
        return FrameworkUtil.getBundle(Text.class).getVersion().getMajor();
    }
}
