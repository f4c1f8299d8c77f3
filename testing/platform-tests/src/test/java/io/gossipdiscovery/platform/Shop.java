package io.gossipdiscovery.platform;

import java.util.List;

/**
 * What each Kubernetes test starts from, and restores before it ends: {@code kubernetes.yaml} in
 * the namespace "shop", and a storefront that calls. The Service of orders is the control.
 */
final class Shop implements AutoCloseable {
    static final String ORDERS = "app=orders";

    /** The replicas of orders in {@code kubernetes.yaml}. */
    static final int REPLICAS = 3;

    private final Cluster cluster;
    private final Namespace namespace;
    private String key = Keys.FIRST;
    private boolean storefrontHasCalls;

    /** Starts all pods at once, and does not wait for them. */
    Shop(Cluster cluster) {
        this.cluster = cluster;
        namespace = KubernetesGuideIT.deploy(cluster, key);
        namespace.addApplication("storefront");
    }

    Cluster cluster() {
        return cluster;
    }

    Namespace namespace() {
        return namespace;
    }

    /** Returns the key that the Secret holds. */
    String key() {
        return key;
    }

    /** Writes keys to the Secret. The first one encrypts. */
    void setKeys(String... keys) {
        namespace.setKeys("shop-gossip", keys);
        key = keys[0];
    }

    /**
     * Waits until orders has only the ready pods of its latest revision, and returns their names.
     */
    List<String> awaitOrders() {
        namespace.awaitRollout("orders");
        return namespace.awaitReady(ORDERS, REPLICAS);
    }

    /** Replaces the storefront if it runs the other image. */
    void setStorefrontHasCalls(boolean hasCalls) {
        if (hasCalls != storefrontHasCalls) {
            storefrontHasCalls = hasCalls;
            namespace.rollOut("storefront", hasCalls ? Image.WITH_CALLS : "example/storefront:1");
        }
    }

    String awaitStorefront() {
        return namespace.awaitReady("app=storefront", 1).get(0);
    }

    /** Starts to call orders, and returns when all of its pods get calls. */
    Traffic callOrders() {
        List<String> orders = awaitOrders();
        return call("orders").countOnceServedBy(orders);
    }

    /** Starts to call an application by gossip, and through the Service of the same name. */
    Traffic call(String application) {
        String storefront = awaitStorefront();
        return new Traffic(path -> namespace.get(storefront, path), application, application);
    }

    /**
     * Leaves a cluster of the user as it was. The lab ends with all that it holds, which is faster.
     */
    @Override
    public void close() {
        if (cluster.lab() == null) {
            namespace.close();
        }
    }
}
