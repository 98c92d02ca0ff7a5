package dev.covey.model;

/** The observed state of a resource. Each kind's status has exactly one writer. */
public sealed interface ResourceStatus
        permits ClusterStatus,
                NodeStatus,
                JoinStringStatus,
                InboundStatus,
                SplitListStatus,
                RouteStatus,
                UserStatus,
                InstanceStatus,
                VolumeStatus,
                OperationStatus,
                NoStatus {}
