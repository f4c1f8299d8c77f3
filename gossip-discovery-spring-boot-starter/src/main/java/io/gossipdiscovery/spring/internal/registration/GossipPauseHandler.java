package io.gossipdiscovery.spring.internal.registration;

import io.gossipdiscovery.model.InstanceStatus;
import io.gossipdiscovery.spring.spi.StatusOverride;
import org.springframework.cloud.context.restart.PauseHandler;

/** Takes the application out of service between {@code /actuator/pause} and {@code resume}. */
public record GossipPauseHandler(StatusOverride status) implements PauseHandler {

    @Override
    public void pause() {
        status.overrideStatus(InstanceStatus.OUT_OF_SERVICE);
    }

    @Override
    public void resume() {
        status.cancelOverride();
    }
}
