package dev.covey.master.cluster.membership;

import dev.covey.model.FlattenedFields;
import dev.covey.model.Setting;
import dev.covey.model.ValueFormat;
import dev.covey.model.cluster.nodes.NodePurpose;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.cluster.nodes.TrafficQuota;
import java.util.List;
import java.util.Optional;

/**
 * What an administrator sets of a node.
 *
 * @param zone Its failure domain; empty for none.
 * @param links The addresses at which other nodes reach it.
 * @param publicAddress The address that VPN users connect to.
 * @param coefficientMilli The multiplier for users' traffic through it.
 * @param availability Whether it takes users and instances.
 * @param standInSeconds How long a master must be lost, at least 10 seconds, before this worker takes its place; 0 for
 *     never.
 * @param purposes What it may be given as a worker. A purpose that is in use cannot be removed.
 * @param hostFolders The folders of its machine that services may mount, with everything below them. Every operator can
 *     then read and write their files as root.
 * @param role Gives a master the worker role or takes it away: master,worker or master. Other changes of role have
 *     operations of their own.
 */
public record NodeSettings(
        @Setting(byDefault = "\"\"", label = "ZONE") String zone,
        @Setting(option = Setting.NO_OPTION) List<NodeInputParser.NodeLinkRequest> links,
        @Setting(label = "HOST") String publicAddress,

        @Setting(
                byDefault = "1000",
                min = 0,
                max = 1000000,
                option = "--coefficient",
                format = ValueFormat.CORES,
                optionHelp = "1 counts traffic once, 2 twice, and 0 not at all.")
        int coefficientMilli,

        @Setting(byDefault = "\"active\"", option = Setting.NO_OPTION)
        NodeSpec.Availability availability,

        @Setting(
                byDefault = "0",
                min = 0,
                max = NodeSpec.MAX_STAND_IN,
                option = "--stand-in",
                format = ValueFormat.SECONDS)
        int standInSeconds,

        @Setting(
                byDefault = "[\"vpn\", \"instances\", \"balancer\"]",
                label = "LIST",
                optionHelp = "Any of vpn,instances,balancer.")
        List<NodePurpose> purposes,

        @Setting(byDefault = "[]", option = "--host-folder", label = "PATH", itemsHaveCommas = true)
        List<String> hostFolders,

        @FlattenedFields TrafficQuota quota,

        @Setting(writeOnly = true, label = "ROLE") Optional<String> role) {}
