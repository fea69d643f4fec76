package dev.polyqueue.api.aws;

import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A separate part of AWS, with its own ARNs and domain, as listed in botocore's {@code partitions.json}. */
public enum Partition {
    CHINA("aws-cn", "cn-", "amazonaws.com.cn"),
    EUROPEAN_SOVEREIGN_CLOUD("aws-eusc", "eusc-", "amazonaws.eu"),
    GOV_CLOUD("aws-us-gov", "us-gov-", "amazonaws.com"),
    ISO("aws-iso", "us-iso-", "c2s.ic.gov"),
    ISO_B("aws-iso-b", "us-isob-", "sc2s.sgov.gov"),
    ISO_E("aws-iso-e", "eu-isoe-", "cloud.adc-e.uk"),
    ISO_F("aws-iso-f", "us-isof-", "csp.hci.ic.gov"),
    STANDARD("aws", "", "amazonaws.com");

    private static final Partition[] ALL = values();

    /** A regular expression for any {@link #dnsSuffix}. China's comes before the suffix that it begins with. */
    public static final String ANY_DNS_SUFFIX = Stream.of(ALL)
            .map(partition -> Pattern.quote(partition.dnsSuffix))
            .collect(Collectors.joining("|", "(?:", ")"));

    private final String id;
    private final String regionPrefix;
    private final String dnsSuffix;

    Partition(String id, String regionPrefix, String dnsSuffix) {
        this.id = id;
        this.regionPrefix = regionPrefix;
        this.dnsSuffix = dnsSuffix;
    }

    /** As in the SDKs, an unknown region is in the standard partition. */
    public static Partition of(String region) {
        for (Partition partition : ALL) {
            if (region.startsWith(partition.regionPrefix)) {
                return partition;
            }
        }
        return STANDARD;
    }

    /** The second part of an ARN, such as {@code aws-cn}. */
    public String id() {
        return id;
    }

    /** The domain of the partition's endpoints, such as {@code amazonaws.com}. */
    public String dnsSuffix() {
        return dnsSuffix;
    }
}
