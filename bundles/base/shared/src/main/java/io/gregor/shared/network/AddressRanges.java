package io.gregor.shared.network;

import java.math.BigInteger;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigException;

/** IP addresses, and ranges such as {@code 10.0.0.0/24}. Immutable. */
public record AddressRanges(List<Range> ranges) {
    public static final String FORM = "a list of IP addresses or ranges, such as 10.0.0.5,10.1.0.0/24";

    private static final String OCTET = "(25[0-5]|2[0-4]\\d|1\\d\\d|[1-9]?\\d)";
    private static final Pattern LITERAL =
            Pattern.compile("(" + OCTET + "\\.){3}" + OCTET + "|\\p{XDigit}*:[\\p{XDigit}:.]+");

    /** The addresses that differ from this one only in their last bits. */
    public record Range(InetAddress address, int freeBits) {
        boolean contains(InetAddress other) {
            return address.getAddress().length == other.getAddress().length
                    && new BigInteger(1, address.getAddress())
                                    .xor(new BigInteger(1, other.getAddress()))
                                    .bitLength()
                            <= freeBits;
        }
    }

    /** Parses the list that is the value of this key, or throws a {@link ConfigException}. */
    public static AddressRanges of(String key, Object value) {
        List<?> entries = (List<?>) ConfigDef.parseType(key, value, ConfigDef.Type.LIST);
        return new AddressRanges(entries.stream()
                .map(entry -> range(entry.toString().split("/", 2))
                        .orElseThrow(() -> new ConfigException(key, entry, "must be " + FORM)))
                .toList());
    }

    private static Optional<Range> range(String[] parts) {
        return literal(parts[0])
                .filter(address -> parts.length == 1 || parts[1].matches("\\d{1,3}"))
                .map(address -> new Range(
                        address,
                        parts.length == 1 ? 0 : address.getAddress().length * Byte.SIZE - Integer.parseInt(parts[1])))
                .filter(range -> range.freeBits() >= 0);
    }

    /** Parses an address, and never looks a name up. */
    public static Optional<InetAddress> literal(String text) {
        try {
            return LITERAL.matcher(text).matches()
                    ? Optional.of(InetAddress.getAllByName(text.contains(":") ? "[" + text + "]" : text)[0])
                    : Optional.empty();
        } catch (UnknownHostException malformed) {
            return Optional.empty();
        }
    }

    public boolean contain(InetAddress address) {
        return !ranges.isEmpty() && ranges.stream().anyMatch(range -> range.contains(address));
    }
}
