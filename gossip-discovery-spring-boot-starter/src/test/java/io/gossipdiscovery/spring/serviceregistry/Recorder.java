package io.gossipdiscovery.spring.serviceregistry;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationListener;

/** Keeps the events of an application context. */
final class Recorder implements ApplicationListener<ApplicationEvent> {
    final List<ApplicationEvent> events = new CopyOnWriteArrayList<>();
    final List<String> threads = new CopyOnWriteArrayList<>();

    @Override
    public void onApplicationEvent(ApplicationEvent event) {
        threads.add(Thread.currentThread().getName());
        events.add(event);
    }

    <E extends ApplicationEvent> List<E> of(Class<E> type) {
        return events.stream().filter(type::isInstance).map(type::cast).toList();
    }
}
