package com.example.billing;

public record Order(String id, int amount) {}
