package dev.covey.master.cluster;

import dev.covey.master.cluster.membership.join.JoinCommandFormatter;
import dev.covey.master.cluster.membership.ssh.PendingSshCredentials;
import dev.covey.master.cluster.workloads.NodeWorkloads;
import dev.covey.master.platform.command.StoreSealer;
import dev.covey.master.platform.operations.JobCommandRunner;
import dev.covey.master.platform.requests.NodeRequestBroker;
import dev.covey.runtime.blob.BlobStore;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.runtime.time.Clock;
import java.time.InstantSource;

/**
 * The dependencies that a master supplies to the products' jobs.
 *
 * @param steps commits the commands of a job
 * @param broker sends requests to nodes
 * @param images the contents of images on this master's disk
 * @param credentials passwords that pending operations need, and that are never stored
 * @param joinCommand formats the shell command with which a machine joins the cluster
 * @param time cluster time
 */
public record JobDependencies(
        JobCommandRunner steps,
        NodeRequestBroker broker,
        StoreSealer seals,
        BlobStore images,
        PendingSshCredentials credentials,
        JoinCommandFormatter joinCommand,
        NodeWorkloads workloads,
        Clock clock,
        InstantSource time,
        TaskRunner tasks) {}
