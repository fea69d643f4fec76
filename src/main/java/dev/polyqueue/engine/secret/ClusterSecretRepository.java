package dev.polyqueue.engine.secret;

import org.springframework.data.jpa.repository.JpaRepository;

interface ClusterSecretRepository extends JpaRepository<ClusterSecretEntity, String> {}
