//! Sentences about containers, images, networks and volumes.
