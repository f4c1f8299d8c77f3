package io.gossipdiscovery.spring.internal.cache;

import com.github.benmanes.caffeine.cache.Caffeine;

import io.gossipdiscovery.config.GossipConfig;
import io.gossipdiscovery.spring.internal.events.NodeSubscriptions;
import io.gossipdiscovery.spring.node.GossipNode;

import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.CachePut;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.caffeine.CaffeineCacheManager;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.cache.support.CompositeCacheManager;
import org.springframework.cache.transaction.TransactionAwareCacheManagerProxy;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.AbstractPlatformTransactionManager;
import org.springframework.transaction.support.DefaultTransactionStatus;
import org.springframework.transaction.support.TransactionTemplate;

import java.util.List;
import java.util.Map;
import java.util.UUID;

/** One instance of an application with the cache "prices", and the database that it reads. */
final class Shop implements AutoCloseable {
    /** The ways in which applications set their cache up. */
    enum Setup {
        SIMPLE,
        CAFFEINE,
        ASYNC_CAFFEINE,
        TRANSACTION_AWARE,
        COMPOSITE
    }

    final Prices prices;
    final CacheManager manager;
    final AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext();
    private final TransactionTemplate transactions = new TransactionTemplate(new Transactions());

    /**
     * Starts an instance.
     *
     * @param node null to start without {@code shared-evictions}
     */
    Shop(Setup setup, Map<String, Integer> database, GossipNode node) {
        context.register(Caching.class);
        context.registerBean(Prices.class, () -> new Prices(database));
        context.registerBean("inner", CacheManager.class, () -> inner(setup));
        context.registerBean(
                "cacheManager",
                CacheManager.class,
                () -> outer(setup, context.getBean("inner", CacheManager.class)),
                bean -> bean.setPrimary(true));
        if (node != null) {
            context.registerBean(GossipNode.class, () -> node);
            context.registerBean(
                    SharedCaches.class, () -> new SharedCaches(node, List.of("prices")));
            context.registerBean(
                    CacheManagerPostProcessor.class,
                    () ->
                            new CacheManagerPostProcessor(
                                    context.getBeanProvider(SharedCaches.class)));
            context.registerBean(
                    NodeSubscriptions.class,
                    () ->
                            new NodeSubscriptions(
                                    node,
                                    NodeSubscriptions.WITH_NODE,
                                    context.getBean(SharedCaches.class)::subscribe));
        }
        context.refresh();
        prices = context.getBean(Prices.class);
        manager = context.getBean(CacheManager.class);
    }

    /**
     * Returns the settings of a cluster of its own. Tests run side by side and reuse each other's
     * ports, and an eviction from a node of another test would change the results.
     */
    static GossipConfig newCluster() {
        return GossipConfig.local().cluster("test-" + UUID.randomUUID());
    }

    private static CacheManager inner(Setup setup) {
        if (setup == Setup.SIMPLE) {
            return new ConcurrentMapCacheManager();
        }
        CaffeineCacheManager caffeine = new CaffeineCacheManager();
        caffeine.setCaffeine(Caffeine.newBuilder().executor(Runnable::run));
        caffeine.setAsyncCacheMode(setup == Setup.ASYNC_CAFFEINE);
        return caffeine;
    }

    private static CacheManager outer(Setup setup, CacheManager inner) {
        return switch (setup) {
            case TRANSACTION_AWARE -> new TransactionAwareCacheManagerProxy(inner);
            case COMPOSITE -> new CompositeCacheManager(inner);
            default -> inner(setup);
        };
    }

    Cache cache() {
        return manager.getCache("prices");
    }

    /** Returns the cached value of a key, or null. */
    Object cached(String key) {
        return cache().get(key, Object.class);
    }

    void commit(Runnable work) {
        transactions.executeWithoutResult(status -> work.run());
    }

    /** Runs code in a scope that has synchronization, but no transaction. */
    void withoutTransaction(Runnable work) {
        TransactionTemplate scope = new TransactionTemplate(new Transactions());
        scope.setPropagationBehavior(TransactionDefinition.PROPAGATION_NOT_SUPPORTED);
        scope.executeWithoutResult(status -> work.run());
    }

    void rollBack(Runnable work) {
        transactions.executeWithoutResult(
                status -> {
                    work.run();
                    status.setRollbackOnly();
                });
    }

    @Override
    public void close() {
        context.close();
    }

    @Configuration(proxyBeanMethods = false)
    @EnableCaching
    static class Caching {}

    /** Some methods run the given code after they have used the database. */
    static class Prices {
        private final Map<String, Integer> database;

        Prices(Map<String, Integer> database) {
            this.database = database;
        }

        @Cacheable(cacheNames = "prices", key = "#p0")
        public Integer get(String key, Runnable duringLoad) {
            return load(key, duringLoad);
        }

        @Cacheable(cacheNames = "prices", key = "#p0", sync = true)
        public Integer getSynchronized(String key, Runnable duringLoad) {
            return load(key, duringLoad);
        }

        @CachePut(cacheNames = "prices", key = "#p0")
        public Integer set(String key, int price, Runnable afterWrite) {
            database.put(key, price);
            afterWrite.run();
            return price;
        }

        @CacheEvict(cacheNames = "prices", key = "#p0")
        public void setAndEvict(String key, int price) {
            database.put(key, price);
        }

        @CacheEvict(cacheNames = "prices", key = "#p0", beforeInvocation = true)
        public void evictAndSet(String key, int price) {
            database.put(key, price);
        }

        @CacheEvict(cacheNames = "prices", allEntries = true)
        public void setAndClear(String key, int price) {
            database.put(key, price);
        }

        @CacheEvict(cacheNames = "prices", allEntries = true, beforeInvocation = true)
        @CachePut(cacheNames = "prices", key = "#p0")
        public Integer clearAndSet(String key, int price) {
            database.put(key, price);
            return price;
        }

        private Integer load(String key, Runnable duringLoad) {
            Integer price = database.get(key);
            duringLoad.run();
            return price;
        }
    }

    /**
     * Spring's handling of transactions, without a resource. Each call starts a new transaction.
     */
    @SuppressWarnings("serial")
    private static final class Transactions extends AbstractPlatformTransactionManager {
        @Override
        protected Object doGetTransaction() {
            return new Object();
        }

        @Override
        protected void doBegin(Object transaction, TransactionDefinition definition) {}

        @Override
        protected void doCommit(DefaultTransactionStatus status) {}

        @Override
        protected void doRollback(DefaultTransactionStatus status) {}
    }
}
