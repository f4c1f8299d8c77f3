package io.gossipdiscovery.sample;

import org.springframework.cloud.client.serviceregistry.Registration;
import org.springframework.context.annotation.Profile;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/** The service {@code orders}. It needs no code to register itself. */
@RestController
@Profile("orders")
class OrdersController {
    private final Registration registration;

    OrdersController(Registration registration) {
        this.registration = registration;
    }

    @GetMapping("/latest")
    Order latest() {
        return new Order("two books", registration.getInstanceId());
    }
}
