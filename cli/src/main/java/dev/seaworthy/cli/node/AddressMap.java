package dev.seaworthy.cli.node;

import dev.seaworthy.node.transport.HostPort;
import dev.seaworthy.service.ServerSettings;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/**
 * Where each node listens.
 *
 * @param byNode addresses by node id, ascending
 */
public record AddressMap(TreeMap<Long, HostPort> byNode) {
    /** No node. */
    static final AddressMap NONE = new AddressMap(new TreeMap<>());

    /**
     * Reads {@code 1=host:port,2=host:port}.
     *
     * @throws IllegalArgumentException where it is anything else
     */
    static AddressMap parse(String text) {
        return new AddressMap(ServerSettings.addresses(text));
    }

    @Override
    public String toString() {
        return byNode.entrySet().stream().map(Map.Entry::toString).collect(Collectors.joining(","));
    }

    public static final class Converter implements ITypeConverter<AddressMap> {
        @Override
        public AddressMap convert(String text) {
            try {
                return parse(text);
            } catch (IllegalArgumentException e) {
                throw new TypeConversionException(e.getMessage());
            }
        }
    }
}
