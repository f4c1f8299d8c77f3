package io.gossipdiscovery.cart;

import org.springframework.cloud.openfeign.FeignClient;
import org.springframework.web.bind.annotation.GetMapping;

@FeignClient("stock")
interface StockClient {
    @GetMapping("/books")
    String books();
}
