package io.gossipdiscovery.integration;

import static io.gossipdiscovery.integration.Http.LIMIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossipdiscovery.spring.events.GossipEvents;
import io.gossipdiscovery.spring.node.GossipNode;
import java.util.List;
import java.util.UUID;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.caffeine.CaffeineCacheManager;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.support.TransactionTemplate;

/** Runs the events guide's recipe for caches on two instances that share a database. */
@TestInstance(Lifecycle.PER_CLASS)
@Tag("integration")
class CacheRecipeTest {

    private final Applications applications = new Applications();
    private ConfigurableApplicationContext writer;
    private ConfigurableApplicationContext reader;

    @BeforeAll
    void start() {
        String[] settings = {
            "gossip.discovery.event-types=" + PriceChanged.class.getName(),
            "database=jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1"
        };
        writer = applications.start(WebApplicationType.NONE, "shop", Shop.class, settings);
        reader = applications.start(WebApplicationType.NONE, "shop", Shop.class, settings);
        await().atMost(LIMIT)
                .until(() ->
                        writer.getBean(GossipNode.class).discovery().members().size() == 2);
        writer.getBean(JdbcTemplate.class).execute("create table price (product varchar primary key, cents int)");
    }

    @BeforeEach
    void fillBothCaches() {
        awaitEarlierEvents();
        writer.getBean(JdbcTemplate.class).execute("merge into price values ('shoes', 100), ('hats', 200)");
        for (ConfigurableApplicationContext instance : List.of(writer, reader)) {
            cache(instance).clear();
            prices(instance).cents("shoes");
            prices(instance).cents("hats");
        }
    }

    @AfterAll
    void close() {
        applications.close();
    }

    @Test
    void bothInstancesEvictTheEntryAfterTheCommitAndNotBefore() {
        transaction().executeWithoutResult(status -> {
            prices(writer).change("shoes", 150);
            awaitEarlierEvents();
            assertThat(cached(reader, "shoes")).isEqualTo(100);
        });

        assertThat(prices(writer).cents("shoes")).isEqualTo(150);
        awaitEarlierEvents();
        assertThat(prices(reader).cents("shoes")).isEqualTo(150);
        assertThat(cached(reader, "hats")).isEqualTo(200);
    }

    @Test
    void aRollbackEvictsNothing() {
        transaction().executeWithoutResult(status -> {
            prices(writer).change("shoes", 150);
            status.setRollbackOnly();
        });

        awaitEarlierEvents();
        assertThat(cached(writer, "shoes")).isEqualTo(100);
        assertThat(cached(reader, "shoes")).isEqualTo(100);
    }

    /** An event that cannot be read counts as lost. */
    @Test
    void aLostEventClearsTheCache() {
        writer.getBean(GossipNode.class).discovery().messaging().publish(PriceChanged.class.getName(), new byte[] {'?'
        });

        await().atMost(LIMIT).until(() -> cached(reader, "shoes") == null && cached(reader, "hats") == null);
    }

    /** The events of one publisher arrive in order, so this waits for a last one. */
    private void awaitEarlierEvents() {
        String marker = UUID.randomUUID().toString();
        cache(writer).put(marker, 0);
        cache(reader).put(marker, 0);
        writer.getBean(GossipEvents.class).publish(new PriceChanged(marker));
        await().atMost(LIMIT).until(() -> cached(writer, marker) == null && cached(reader, marker) == null);
    }

    private TransactionTemplate transaction() {
        return new TransactionTemplate(writer.getBean(JdbcTransactionManager.class));
    }

    private static Prices prices(ConfigurableApplicationContext instance) {
        return instance.getBean(Prices.class);
    }

    private static Integer cached(ConfigurableApplicationContext instance, String product) {
        return cache(instance).get(product, Integer.class);
    }

    private static Cache cache(ConfigurableApplicationContext instance) {
        return instance.getBean(CacheManager.class).getCache("prices");
    }

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    @EnableCaching
    @EnableTransactionManagement
    @Import(Prices.class)
    static class Shop {

        @Bean
        CacheManager cacheManager() {
            return new CaffeineCacheManager("prices");
        }

        @Bean
        DataSource dataSource(@Value("${database}") String url) {
            return new DriverManagerDataSource(url);
        }

        @Bean
        JdbcTemplate jdbcTemplate(DataSource database) {
            return new JdbcTemplate(database);
        }

        @Bean
        JdbcTransactionManager transactionManager(DataSource database) {
            return new JdbcTransactionManager(database);
        }
    }
}
