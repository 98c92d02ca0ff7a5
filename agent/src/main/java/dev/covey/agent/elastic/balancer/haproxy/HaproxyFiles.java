package dev.covey.agent.elastic.balancer.haproxy;

import dev.covey.model.Sha256Digests;
import dev.covey.wire.v1.CertificateItem;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Everything that an HAProxy process reads when it starts.
 *
 * @param text the configuration file
 * @param maps the other files that the configuration refers to, by file name
 */
record HaproxyFiles(String text, Map<String, String> maps, List<CertificateItem> certificates) {

    /** Returns a digest that differs whenever a file does. */
    String fingerprint() {
        StringBuilder all = new StringBuilder(text).append(HaproxyConfig.SCRIPT);
        new TreeMap<>(maps).forEach((name, content) -> all.append(name).append(content));
        certificates.forEach(each -> all.append(each.getChain()));
        return Sha256Digests.hex(all.toString());
    }

    @Override
    public String toString() {
        return "HaproxyFiles[redacted]";
    }
}
