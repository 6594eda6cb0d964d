//! Sentences about swarms, nodes, services, stacks, secrets and configs.
