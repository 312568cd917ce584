package io.gregor.schemas.format;

import java.util.regex.Pattern;

/** Tells addresses of e-mail by RFC 5321. The validator's own test refuses each domain that is not on a list. Immutable. */
public final class Emails {
    private static final int LONGEST = 254;
    private static final String ATOM = "[\\w!#$%&'*+/=?^`{|}~-]++";
    private static final String LABEL = "(?!-)[A-Za-z0-9-]{1,63}+(?<!-)";
    private static final Pattern ADDRESS = Pattern.compile(
            "(?:" + ATOM + "(?:\\." + ATOM + ")*+|\"(?:[ !#-\\[\\]-~]|\\\\[ -~])*+\")@(?:" + LABEL + "(?:\\." + LABEL
                    + ")*+|\\[(?:(?:(?:25[0-5]|2[0-4]\\d|1?\\d?\\d)(?:\\.(?!])|(?=]))){4}|IPv6:[\\p{XDigit}:.]++)])");

    private Emails() {}

    public static boolean isOne(String text) {
        return text.length() <= LONGEST && ADDRESS.matcher(text).matches();
    }
}
