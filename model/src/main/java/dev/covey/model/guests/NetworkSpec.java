package dev.covey.model.guests;

import dev.covey.model.FieldChecks;
import dev.covey.model.Resource;
import dev.covey.model.ResourceLookup;
import dev.covey.model.ResourceSpec;
import dev.covey.model.Setting;
import dev.covey.model.claims.Claim;
import dev.covey.model.claims.ClaimUse;
import dev.covey.model.claims.Claimant;
import dev.covey.model.net.CidrBlock;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A private network that connects instances across workers.
 *
 * @param range Its address range, such as {@code 10.200.0.0/16}. Default: an unused one.
 */
public record NetworkSpec(
        @Setting(computed = true, fixed = true) String range) implements ResourceSpec, Claimant {

    public NetworkSpec {
        range = FieldChecks.normalized(range, PrivateSubnet::parse);
    }

    /** Returns the parsed address range. */
    public PrivateSubnet subnet() {
        return PrivateSubnet.parse(range);
    }

    @Override
    public Stream<Claim> claims(Resource<?, ?> self, ResourceLookup others) {

        return Stream.of(Claim.Owner.of(self).addresses("", subnet().block(), ClaimUse.NETWORK));
    }

    /** Returns the ranges that Covey gives to networks by itself, in order. Providers seldom use the first fifty. */
    public static Stream<CidrBlock> usualRanges() {
        return Stream.concat(
                        IntStream.rangeClosed(200, 249).mapToObj("10.%d.0.0/16"::formatted),
                        IntStream.rangeClosed(24, 30).mapToObj("172.%d.0.0/16"::formatted))
                .map(CidrBlock::parse);
    }
}
