package dev.seaworthy.cli.shard;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/**
 * One of several parts of a campaign.
 *
 * @param shard which, from 1
 * @param shards how many there are
 */
public record ShardNumber(int shard, int shards) {
    /** This shard's part of a list that is cut into nearly equal parts. */
    public <T> List<T> partOf(List<T> all) {
        long size = all.size();
        return all.subList((int) (size * (shard - 1) / shards), (int) (size * shard / shards));
    }

    /** Reads {@code 2/8}. */
    public static final class Converter implements ITypeConverter<ShardNumber> {
        private static final Pattern FORM = Pattern.compile("(\\d{1,6})/(\\d{1,6})");

        @Override
        public ShardNumber convert(String text) {
            Matcher matcher = FORM.matcher(text);
            if (!matcher.matches()) {
                throw new TypeConversionException("'" + text + "' is not a shard; expected I/N, as in 2/8");
            }
            ShardNumber number =
                    new ShardNumber(Integer.parseInt(matcher.group(1)), Integer.parseInt(matcher.group(2)));
            if (number.shard < 1 || number.shard > number.shards) {
                throw new TypeConversionException(
                        "there is no shard " + text + "; shards are numbered from 1/" + number.shards);
            }
            return number;
        }
    }
}
