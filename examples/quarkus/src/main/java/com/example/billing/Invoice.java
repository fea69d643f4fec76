package com.example.billing;

public record Invoice(String orderId, int amount) {}
