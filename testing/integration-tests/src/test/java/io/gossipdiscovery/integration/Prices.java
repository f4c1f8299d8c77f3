package io.gossipdiscovery.integration;

import io.gossipdiscovery.messaging.EventsLost;
import io.gossipdiscovery.spring.events.GossipEvents;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.event.EventListener;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.event.TransactionalEventListener;

@Service
class Prices {

    private final JdbcTemplate jdbc;
    private final ApplicationEventPublisher local;
    private final GossipEvents cluster;

    Prices(JdbcTemplate jdbc, ApplicationEventPublisher local, GossipEvents cluster) {
        this.jdbc = jdbc;
        this.local = local;
        this.cluster = cluster;
    }

    @Cacheable("prices")
    public Integer cents(String product) {
        return jdbc.queryForObject("select cents from price where product = ?", Integer.class, product);
    }

    @Transactional
    public void change(String product, int cents) {
        jdbc.update("update price set cents = ? where product = ?", cents, product);
        local.publishEvent(new PriceSaved(product));
    }

    // Runs after the commit, and not after a rollback. This instance evicts at once.
    @TransactionalEventListener
    @CacheEvict(cacheNames = "prices", key = "#p0.product", beforeInvocation = true)
    public void announce(PriceSaved saved) {
        cluster.publish(new PriceChanged(saved.product()));
    }

    @EventListener
    @CacheEvict(cacheNames = "prices", key = "#p0.product")
    public void evict(PriceChanged changed) {}

    // This instance may have missed an event, so any entry may be stale.
    @EventListener(EventsLost.class)
    @CacheEvict(cacheNames = "prices", allEntries = true)
    public void clear() {}
}
