package io.gossipdiscovery.registries.eureka;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Registrations that are valid for Eureka, but unlike those of a Spring application with the
 * default settings.
 */
final class AwkwardRegistrations {

    /** Each line replaces some fields of an ordinary registration. */
    static final List<String> CHANGES =
            """
        {app: 'order_service'}
        {app: 'orders-1.0'}
        {app: 'Order Service'}
        {app: 'bestellübersicht'}
        {app: '订单'}
        {app: 'team:orders'}
        {app: '-orders-'}
        {app: '4711'}
        {app: 'LONG'}
        {hostName: 'shop_web_1'}
        {hostName: '482913570266'}
        {hostName: 'Shop.Example.'}
        {hostName: 'büro-pc'}
        {hostName: 'fd00::7', ipAddr: 'fd00::7'}
        {ipAddr: 'shop.example'}
        {instanceId: 'LONG'}
        {instanceId: 'a b+c@d'}
        {instanceId: '${spring.application.name}:8080'}
        {instanceId: 'ü\\u200b'}
        {port: {'$': -1, '@enabled': 'true'}}
        {port: {'$': 0, '@enabled': 'true'}}
        {port: {'$': 70000, '@enabled': 'true'}}
        {port: {'$': '80', '@enabled': false}}
        {securePort: {'$': -1, '@enabled': 'false'}}
        {securePort: {'$': 8443, '@enabled': true}}
        {status: 'starting'}
        {status: 'OUT_OF_SERVICE'}
        {status: 'SLEEPING'}
        {overriddenStatus: 'OUT_OF_SERVICE'}
        {metadata: {MANY}}
        {metadata: {LONG: 'a'}}
        {metadata: {a: 'HUGE'}}
        {metadata: {a: 'first\\nsecond\\tline'}}
        {metadata: {a: '', b: 1, c: true, 'd e': '100 %'}}
        {metadata: {'management.port': '${server.port}', scheme: 'h t'}}
        {metadata: {_eureka: 'ip=1'}}
        {vipAddress: 'a_b, c:80'}
        {homePageUrl: '/'}
        {healthCheckUrl: 'http://shop_web_1:8080/LONG?a=%20'}
        {leaseInfo: {durationInSecs: 2000000, renewalIntervalInSecs: 0}}
        {dataCenterInfo: {'@class': 'com.netflix.appinfo.AmazonInfo', name: 'Amazon', metadata: {'instance-id': 'i-1', 'ami-manifest-path': 'HUGE'}}}
        {unknownField: 'a', sid: 'na', appGroupName: 'my group'}
        """
                    .lines()
                    .toList();

    private AwkwardRegistrations() {}

    /** Returns the instance of a registration after some of the {@link #CHANGES}. */
    static JsonObject apply(String registration, List<String> changes) {
        JsonObject instance =
                JsonParser.parseString(registration).getAsJsonObject().getAsJsonObject("instance");
        String many =
                IntStream.range(0, 300)
                        .mapToObj(i -> "key" + i + ": 'v'")
                        .collect(Collectors.joining(","));
        for (String change : changes) {
            String json =
                    change.replace("LONG", "x".repeat(300))
                            .replace("HUGE", "y".repeat(5000))
                            .replace("MANY", many);
            instance.asMap().putAll(JsonParser.parseString(json).getAsJsonObject().asMap());
        }
        return instance;
    }
}
