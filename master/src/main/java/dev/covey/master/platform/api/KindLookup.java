package dev.covey.master.platform.api;

import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.model.Resource;
import dev.covey.model.ResourceSpec;
import dev.covey.model.ResourceStatus;
import dev.covey.model.Type;
import dev.covey.runtime.resource.Resources;
import java.util.Optional;

/** Reads resources of a kind that is known at run time only. */
public final class KindLookup {

    private KindLookup() {}

    /** Returns the type descriptor of a kind. */
    public static Type<? extends ResourceSpec, ? extends ResourceStatus> type(Kind kind) {
        return switch (kind) {
            case CLUSTER -> Type.CLUSTER;
            case NODE -> Type.NODE;
            case JOIN_STRING -> Type.JOIN_STRING;
            case INBOUND -> Type.INBOUND;
            case SPLIT_LIST -> Type.SPLIT_LIST;
            case ROUTE -> Type.ROUTE;
            case USER -> Type.USER;
            case PANEL -> Type.PANEL;
            case PLAN -> Type.PLAN;
            case IMAGE -> Type.IMAGE;
            case FLAVOR -> Type.FLAVOR;
            case INSTANCE -> Type.INSTANCE;
            case VOLUME -> Type.VOLUME;
            case POOL -> Type.POOL;
            case REPOSITORY -> Type.REPOSITORY;
            case CLOUD -> Type.CLOUD;
            case KEYPAIR -> Type.KEYPAIR;
            case SECRET -> Type.SECRET;
            case NETWORK -> Type.NETWORK;
            case SEGMENT -> Type.SEGMENT;
            case DOMAIN -> Type.DOMAIN;
            case LOAD_BALANCER -> Type.LOAD_BALANCER;
            case OPERATION -> Type.OPERATION;
            case EVENT -> Type.EVENT;
            case ADMIN -> Type.ADMIN;
            case SESSION -> Type.SESSION;
            case TOKEN -> Type.TOKEN;
            case AUDIT -> Type.AUDIT;
        };
    }

    /** One resource, if it exists. */
    public static Optional<? extends Resource<? extends ResourceSpec, ? extends ResourceStatus>> one(
            Resources resources, Key key) {
        return resources.get(type(key.kind()), key.id());
    }
}
