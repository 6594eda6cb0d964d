//! What a Compose file may hold, versions 3.0 to 3.13, as one table.
//!
//! Docker has a JSON schema for each version; they only ever grew, so each entry here says from
//! which version on it is there (and, where its shape changed, until which). `validate` reads the
//! table as a JSON schema is read. The schemas of Compose's two programs count as three more
//! versions.

pub(crate) mod cause;
pub(crate) mod objections;
pub(crate) mod validate;

/// The latest version of the format, `3.LATEST`.
pub(crate) const LATEST: u8 = 13;

/// The latest version that `docker stack` of a release reads.
#[must_use]
pub fn latest(release: api::Release) -> u8 {
    release.pick(9, LATEST)
}

/// The Compose Specification as `docker-compose` 1.29 knows it.
pub(crate) const STANDALONE: u8 = LATEST + 1;

/// The Compose Specification as `docker compose` 2.21 knows it.
pub const PLUGIN: u8 = STANDALONE + 1;

/// The Compose Specification as `docker compose` 5.5 knows it.
pub(crate) const PLUGIN_5: u8 = PLUGIN + 1;

/// JSON's kinds of values, named as docker's errors name them.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    /// Text.
    Text,
    /// Any number.
    Number,
    /// A whole number.
    Integer,
    /// True or false.
    Boolean,
    /// Entries by name.
    Mapping,
    /// Items in order.
    List,
    /// Nothing after the colon.
    Null,
}

/// A further demand on a text or a number.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Also {
    /// None.
    Nothing,
    /// Go's way to write a duration.
    Duration,
    /// `start-first` or `stop-first`.
    Order,
    /// Not below 0.
    Positive,
    /// What `depends_on` can wait for.
    Condition,
    /// The short form of a port. Only `docker stack` of 29 checks it here.
    Port,
}

impl Also {
    /// The texts that are allowed, where they are few.
    #[must_use]
    pub const fn choices(self) -> &'static [&'static str] {
        match self {
            Self::Order => &["start-first", "stop-first"],
            Self::Condition => {
                &["service_started", "service_healthy", "service_completed_successfully"]
            }
            Self::Nothing | Self::Duration | Self::Positive | Self::Port => &[],
        }
    }
}

/// Which names a mapping's free entries may have.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Names {
    /// Any but the empty one.
    Any,
    /// Letters, digits, `.`, `_` and `-`.
    Word,
    /// Small letters.
    Lower,
}

/// An entry with a name of its own: the name, the first and the last version, what it holds.
pub type Field = (&'static str, u8, u8, &'static Schema);

/// The values that may stand at one place of the file.
#[derive(Debug)]
pub struct Schema {
    /// Kinds allowed here; none given: any.
    pub kinds: &'static [Kind],
    /// Or exactly one of these.
    pub one_of: &'static [&'static Self],
    /// A mapping's known entries.
    pub fields: &'static [Field],
    /// Its free entries.
    pub entries: Option<(Names, &'static Self)>,
    /// Whether any other name is an error.
    pub closed: bool,
    /// From which version on names beginning with `x-` are free.
    pub extras: u8,
    /// Names that must be there.
    pub required: &'static [&'static str],
    /// A list's items.
    pub items: Option<&'static Self>,
    /// Whether equal items are an error.
    pub unique: bool,
    /// Further demands on the value.
    pub also: Also,
}

impl Schema {
    /// What a known entry holds in a version.
    #[must_use]
    pub fn field(&self, name: &str, version: u8) -> Option<&'static Self> {
        let mut fields = self.fields.iter();
        let found = fields
            .find(|(own, since, until, _)| *own == name && (*since..=*until).contains(&version));
        found.map(|(.., schema)| *schema)
    }
}

const NEVER: u8 = u8::MAX;

const ANY: Schema = Schema {
    kinds: &[],
    one_of: &[],
    fields: &[],
    entries: None,
    closed: false,
    extras: NEVER,
    required: &[],
    items: None,
    unique: false,
    also: Also::Nothing,
};

const fn of(kinds: &'static [Kind]) -> Schema {
    Schema { kinds, ..ANY }
}

const fn one_of(one_of: &'static [&'static Schema]) -> Schema {
    Schema { one_of, ..ANY }
}

const fn list(items: &'static Schema, unique: bool) -> Schema {
    Schema { kinds: &[Kind::List], items: Some(items), unique, ..ANY }
}

const fn map(fields: &'static [Field]) -> Schema {
    Schema { kinds: &[Kind::Mapping], fields, closed: true, ..ANY }
}

const fn names(names: Names, entry: &'static Schema, closed: bool) -> Schema {
    Schema { kinds: &[Kind::Mapping], entries: Some((names, entry)), closed, ..ANY }
}

static TEXT: Schema = of(&[Kind::Text]);
static NUMBER: Schema = of(&[Kind::Number]);
static INTEGER: Schema = of(&[Kind::Integer]);
static BOOLEAN: Schema = of(&[Kind::Boolean]);
static NULL: Schema = of(&[Kind::Null]);
static DURATION: Schema = Schema { also: Also::Duration, ..of(&[Kind::Text]) };
static ORDER: Schema = Schema { also: Also::Order, ..of(&[Kind::Text]) };
static SIZE: Schema = Schema { also: Also::Positive, ..of(&[Kind::Integer]) };
static PORT_NUMBER: Schema = Schema { also: Also::Port, ..of(&[Kind::Number]) };
static PORT_TEXT: Schema = Schema { also: Also::Port, ..of(&[Kind::Text]) };
static TEXTS: Schema = list(&TEXT, false);
static SET: Schema = list(&TEXT, true);
static TEXT_OR_SET: Schema = one_of(&[&TEXT, &SET]);
static WORDS: Schema = one_of(&[&TEXT, &TEXTS]);
static SCALAR_MAP: Schema = names(Names::Any, &of(&[Kind::Text, Kind::Number, Kind::Null]), true);
static LABELS: Schema = one_of(&[&SCALAR_MAP, &SET]);
static FREE_LABELS: Schema = one_of(&[
    &names(Names::Any, &of(&[Kind::Text, Kind::Number, Kind::Boolean, Kind::Null]), true),
    &SET,
]);
static AMOUNT: Schema = of(&[Kind::Number, Kind::Text]);
static COMMAND: Schema = one_of(&[&NULL, &TEXT, &TEXTS]);
static ANY_MAP: Schema = of(&[Kind::Mapping]);
static DRIVER_OPTS: Schema = names(Names::Any, &of(&[Kind::Text, Kind::Number]), false);

static EXTERNAL: Schema = Schema {
    kinds: &[Kind::Boolean, Kind::Mapping],
    fields: &[("name", 0, NEVER, &TEXT)],
    closed: true,
    ..ANY
};
static EXTERNAL_FILE: Schema =
    Schema { kinds: &[Kind::Boolean, Kind::Mapping], fields: &[("name", 0, NEVER, &TEXT)], ..ANY };

/// The whole file.
pub static FILE: Schema = Schema {
    required: &["version"],
    extras: 4,
    ..map(&[
        ("version", 0, NEVER, &TEXT),
        ("name", PLUGIN, NEVER, &TEXT),
        ("include", PLUGIN, NEVER, &of(&[Kind::List])),
        ("models", PLUGIN_5, NEVER, &ANY_MAP),
        ("services", 0, NEVER, &names(Names::Word, &SERVICE, true)),
        ("networks", 0, NEVER, &names(Names::Word, &NETWORK, false)),
        ("volumes", 0, NEVER, &names(Names::Word, &VOLUME, true)),
        ("secrets", 1, NEVER, &names(Names::Word, &SECRET, true)),
        ("configs", 3, NEVER, &names(Names::Word, &CONFIG, true)),
    ])
};

static SERVICE: Schema = Schema {
    extras: 7,
    ..map(&[
        ("deploy", 0, NEVER, &DEPLOY),
        ("build", 0, 10, &one_of(&[&TEXT, &BUILD])),
        ("build", 11, LATEST, &one_of(&[&TEXT, &Schema { closed: false, ..map(BUILD_FIELDS) }])),
        ("build", STANDALONE, NEVER, &one_of(&[&TEXT, &BUILD])),
        ("cap_add", 0, NEVER, &SET),
        ("cap_drop", 0, NEVER, &SET),
        ("cgroupns_mode", 9, NEVER, &TEXT),
        ("cgroup_parent", 0, NEVER, &TEXT),
        ("command", 0, PLUGIN, &WORDS),
        ("command", PLUGIN_5, NEVER, &COMMAND),
        ("configs", 3, NEVER, &FILES),
        ("container_name", 0, NEVER, &TEXT),
        ("credential_spec", 3, NEVER, &CREDENTIAL_SPEC),
        ("depends_on", 0, LATEST, &SET),
        ("depends_on", STANDALONE, NEVER, &one_of(&[&SET, &names(Names::Word, &DEPENDENCY, true)])),
        ("devices", 0, PLUGIN, &SET),
        ("devices", PLUGIN_5, NEVER, &list(&one_of(&[&TEXT, &ANY_MAP]), false)),
        ("dns", 0, NEVER, &TEXT_OR_SET),
        ("dns_search", 0, NEVER, &TEXT_OR_SET),
        ("domainname", 0, NEVER, &TEXT),
        ("entrypoint", 0, PLUGIN, &WORDS),
        ("entrypoint", PLUGIN_5, NEVER, &COMMAND),
        ("env_file", 0, PLUGIN, &TEXT_OR_SET),
        (
            "env_file",
            PLUGIN_5,
            NEVER,
            &one_of(&[&TEXT, &list(&one_of(&[&TEXT, &ENV_FILE]), false)]),
        ),
        ("environment", 0, STANDALONE, &LABELS),
        ("environment", PLUGIN, NEVER, &FREE_LABELS),
        ("expose", 0, NEVER, &list(&of(&[Kind::Text, Kind::Number]), true)),
        ("external_links", 0, NEVER, &SET),
        ("extra_hosts", 0, NEVER, &LABELS),
        ("healthcheck", 0, NEVER, &HEALTHCHECK),
        ("hostname", 0, NEVER, &TEXT),
        ("image", 0, NEVER, &TEXT),
        ("init", 7, NEVER, &BOOLEAN),
        ("ipc", 0, NEVER, &TEXT),
        ("isolation", 5, NEVER, &TEXT),
        ("labels", 0, STANDALONE, &LABELS),
        ("labels", PLUGIN, NEVER, &FREE_LABELS),
        ("links", 0, NEVER, &SET),
        ("logging", 0, NEVER, &LOGGING),
        ("mac_address", 0, NEVER, &TEXT),
        ("network_mode", 0, NEVER, &TEXT),
        ("networks", 0, NEVER, &one_of(&[&SET, &names(Names::Word, &ATTACHMENT, true)])),
        ("pid", 0, NEVER, &of(&[Kind::Text, Kind::Null])),
        (
            "ports",
            0,
            1,
            &list(&Schema { also: Also::Port, ..of(&[Kind::Text, Kind::Number]) }, true),
        ),
        ("ports", 2, NEVER, &list(&one_of(&[&PORT_NUMBER, &PORT_TEXT, &PORT]), true)),
        ("privileged", 0, NEVER, &BOOLEAN),
        ("read_only", 0, NEVER, &BOOLEAN),
        ("restart", 0, NEVER, &TEXT),
        ("security_opt", 0, NEVER, &SET),
        ("shm_size", 0, NEVER, &of(&[Kind::Number, Kind::Text])),
        ("secrets", 1, NEVER, &FILES),
        ("sysctls", 0, NEVER, &LABELS),
        ("stdin_open", 0, NEVER, &BOOLEAN),
        ("stop_grace_period", 0, NEVER, &DURATION),
        ("stop_signal", 0, NEVER, &TEXT),
        ("tmpfs", 0, NEVER, &TEXT_OR_SET),
        ("tty", 0, NEVER, &BOOLEAN),
        ("ulimits", 0, NEVER, &names(Names::Lower, &one_of(&[&INTEGER, &ULIMIT]), false)),
        ("user", 0, NEVER, &TEXT),
        ("userns_mode", 0, NEVER, &TEXT),
        ("volumes", 0, 1, &SET),
        ("volumes", 2, NEVER, &list(&one_of(&[&TEXT, &MOUNT]), false)),
        ("working_dir", 0, NEVER, &TEXT),
        ("blkio_config", STANDALONE, NEVER, &ANY_MAP),
        ("storage_opt", STANDALONE, NEVER, &ANY_MAP),
        ("cpu_count", STANDALONE, NEVER, &INTEGER),
        ("cpu_percent", STANDALONE, NEVER, &INTEGER),
        ("mem_swappiness", STANDALONE, NEVER, &INTEGER),
        ("oom_score_adj", 13, NEVER, &INTEGER),
        ("scale", STANDALONE, NEVER, &INTEGER),
        ("cpu_period", STANDALONE, NEVER, &AMOUNT),
        ("cpu_quota", STANDALONE, NEVER, &AMOUNT),
        ("cpu_rt_period", STANDALONE, NEVER, &AMOUNT),
        ("cpu_rt_runtime", STANDALONE, NEVER, &AMOUNT),
        ("cpu_shares", STANDALONE, NEVER, &AMOUNT),
        ("cpus", STANDALONE, NEVER, &AMOUNT),
        ("mem_limit", STANDALONE, NEVER, &AMOUNT),
        ("mem_reservation", STANDALONE, NEVER, &AMOUNT),
        ("memswap_limit", STANDALONE, NEVER, &AMOUNT),
        ("pids_limit", STANDALONE, NEVER, &AMOUNT),
        ("cpuset", STANDALONE, NEVER, &TEXT),
        ("platform", STANDALONE, NEVER, &TEXT),
        ("pull_policy", STANDALONE, NEVER, &TEXT),
        ("runtime", STANDALONE, NEVER, &TEXT),
        ("device_cgroup_rules", STANDALONE, NEVER, &SET),
        ("dns_opt", STANDALONE, NEVER, &SET),
        ("profiles", STANDALONE, NEVER, &SET),
        ("volumes_from", STANDALONE, NEVER, &SET),
        ("oom_kill_disable", STANDALONE, NEVER, &BOOLEAN),
        ("group_add", STANDALONE, NEVER, &list(&AMOUNT, true)),
        ("extends", STANDALONE, NEVER, &one_of(&[&TEXT, &EXTENDS])),
        ("attach", PLUGIN, NEVER, &BOOLEAN),
        ("develop", PLUGIN, NEVER, &ANY_MAP),
        ("cgroup", PLUGIN, NEVER, &TEXT),
        ("uts", PLUGIN, NEVER, &TEXT),
        ("annotations", PLUGIN, NEVER, &FREE_LABELS),
        ("gpus", PLUGIN_5, NEVER, &ANY),
        ("label_file", PLUGIN_5, NEVER, &ANY),
        ("models", PLUGIN_5, NEVER, &ANY),
        ("provider", PLUGIN_5, NEVER, &ANY_MAP),
        ("post_start", PLUGIN_5, NEVER, &list(&ANY_MAP, false)),
        ("pre_start", PLUGIN_5, NEVER, &list(&ANY_MAP, false)),
        ("pre_stop", PLUGIN_5, NEVER, &list(&ANY_MAP, false)),
        ("pull_refresh_after", PLUGIN_5, NEVER, &TEXT),
        ("use_api_socket", PLUGIN_5, NEVER, &BOOLEAN),
    ])
};

static BUILD: Schema = map(BUILD_FIELDS);

static BUILD_FIELDS: &[Field] = &[
    ("context", 0, NEVER, &TEXT),
    ("dockerfile", 0, NEVER, &TEXT),
    ("args", 0, STANDALONE, &LABELS),
    ("args", PLUGIN, NEVER, &FREE_LABELS),
    ("labels", 3, NEVER, &LABELS),
    ("cache_from", 2, NEVER, &SET),
    ("network", 4, NEVER, &TEXT),
    ("target", 4, NEVER, &TEXT),
    ("shm_size", 5, NEVER, &of(&[Kind::Integer, Kind::Text])),
    ("extra_hosts", 9, NEVER, &LABELS),
    ("isolation", STANDALONE, NEVER, &TEXT),
    ("no_cache", PLUGIN, NEVER, &BOOLEAN),
    ("pull", PLUGIN, NEVER, &BOOLEAN),
    ("tags", PLUGIN, NEVER, &TEXTS),
    ("platforms", PLUGIN, NEVER, &TEXTS),
    ("dockerfile_inline", PLUGIN_5, NEVER, &TEXT),
    ("secrets", PLUGIN_5, NEVER, &FILES),
    ("additional_contexts", PLUGIN_5, NEVER, &FREE_LABELS),
    ("ssh", PLUGIN_5, NEVER, &FREE_LABELS),
    ("cache_to", PLUGIN_5, NEVER, &TEXTS),
    ("entitlements", PLUGIN_5, NEVER, &TEXTS),
    ("no_cache_filter", PLUGIN_5, NEVER, &ANY),
    ("privileged", PLUGIN_5, NEVER, &ANY),
    ("provenance", PLUGIN_5, NEVER, &ANY),
    ("sbom", PLUGIN_5, NEVER, &ANY),
    ("ulimits", PLUGIN_5, NEVER, &ANY),
];

static DEPENDENCY: Schema = Schema {
    required: &["condition"],
    ..map(&[
        ("condition", 0, NEVER, &Schema { also: Also::Condition, ..of(&[Kind::Text]) }),
        ("restart", PLUGIN, NEVER, &BOOLEAN),
        ("required", PLUGIN, NEVER, &BOOLEAN),
    ])
};

static ENV_FILE: Schema = Schema {
    required: &["path"],
    ..map(&[
        ("path", 0, NEVER, &TEXT),
        ("format", 0, NEVER, &TEXT),
        ("required", 0, NEVER, &BOOLEAN),
    ])
};

static EXTENDS: Schema = Schema {
    required: &["service"],
    ..map(&[("service", 0, NEVER, &TEXT), ("file", 0, NEVER, &TEXT)])
};

static FILES: Schema = list(
    &one_of(&[
        &TEXT,
        &Schema {
            closed: false,
            ..map(&[
                ("source", 0, NEVER, &TEXT),
                ("target", 0, NEVER, &TEXT),
                ("uid", 0, NEVER, &TEXT),
                ("gid", 0, NEVER, &TEXT),
                ("mode", 0, NEVER, &NUMBER),
            ])
        },
    ]),
    false,
);

static CREDENTIAL_SPEC: Schema =
    map(&[("config", 8, NEVER, &TEXT), ("file", 0, NEVER, &TEXT), ("registry", 0, NEVER, &TEXT)]);

static LOGGING: Schema = map(&[
    ("driver", 0, NEVER, &TEXT),
    ("options", 0, NEVER, &names(Names::Any, &of(&[Kind::Text, Kind::Number, Kind::Null]), false)),
]);

static ATTACHMENT: Schema = one_of(&[
    &map(&[
        ("aliases", 0, NEVER, &SET),
        ("driver_opts", 13, LATEST, &DRIVER_OPTS),
        ("ipv4_address", 0, NEVER, &TEXT),
        ("ipv6_address", 0, NEVER, &TEXT),
        ("link_local_ips", STANDALONE, NEVER, &SET),
        ("priority", STANDALONE, NEVER, &NUMBER),
        ("driver_opts", PLUGIN_5, NEVER, &DRIVER_OPTS),
        ("gw_priority", PLUGIN_5, NEVER, &NUMBER),
        ("interface_name", PLUGIN_5, NEVER, &TEXT),
        ("mac_address", PLUGIN_5, NEVER, &TEXT),
    ]),
    &NULL,
]);

static PORT: Schema = map(&[
    ("mode", 0, NEVER, &TEXT),
    ("target", 0, NEVER, &INTEGER),
    ("published", 0, STANDALONE, &INTEGER),
    ("published", PLUGIN, NEVER, &of(&[Kind::Text, Kind::Integer])),
    ("host_ip", PLUGIN, NEVER, &TEXT),
    ("name", PLUGIN_5, NEVER, &TEXT),
    ("app_protocol", PLUGIN_5, NEVER, &TEXT),
    ("protocol", 0, NEVER, &TEXT),
]);

static ULIMIT: Schema = Schema {
    required: &["soft", "hard"],
    ..map(&[("hard", 0, NEVER, &INTEGER), ("soft", 0, NEVER, &INTEGER)])
};

static MOUNT: Schema = Schema {
    required: &["type"],
    ..map(&[
        ("type", 0, NEVER, &TEXT),
        ("source", 0, NEVER, &TEXT),
        ("target", 0, NEVER, &TEXT),
        ("read_only", 0, NEVER, &BOOLEAN),
        ("consistency", 0, NEVER, &TEXT),
        ("bind", 0, NEVER, &Schema { closed: false, ..map(&[("propagation", 0, NEVER, &TEXT)]) }),
        ("volume", 0, NEVER, &Schema { closed: false, ..map(&[("nocopy", 0, NEVER, &BOOLEAN)]) }),
        ("tmpfs", 6, NEVER, &Schema { closed: false, ..map(&[("size", 0, NEVER, &SIZE)]) }),
    ])
};

static HEALTHCHECK: Schema = map(&[
    ("disable", 0, NEVER, &BOOLEAN),
    ("interval", 0, 3, &TEXT),
    ("interval", 4, NEVER, &DURATION),
    ("retries", 0, NEVER, &NUMBER),
    ("test", 0, NEVER, &WORDS),
    ("timeout", 0, 3, &TEXT),
    ("timeout", 4, NEVER, &DURATION),
    ("start_period", 4, NEVER, &DURATION),
    ("start_interval", 12, LATEST, &DURATION),
    ("start_interval", PLUGIN, NEVER, &DURATION),
]);

static DEPLOY: Schema = Schema {
    kinds: &[Kind::Mapping, Kind::Null],
    ..map(&[
        ("mode", 0, NEVER, &TEXT),
        ("endpoint_mode", 2, NEVER, &TEXT),
        ("replicas", 0, NEVER, &INTEGER),
        ("labels", 0, NEVER, &LABELS),
        ("rollback_config", 7, NEVER, &ROLLOUT),
        ("update_config", 0, NEVER, &ROLLOUT),
        ("resources", 0, NEVER, &RESOURCES),
        ("restart_policy", 0, NEVER, &RESTART_POLICY),
        ("placement", 0, NEVER, &PLACEMENT),
    ])
};

static ROLLOUT: Schema = map(&[
    ("parallelism", 0, NEVER, &INTEGER),
    ("delay", 0, NEVER, &DURATION),
    ("failure_action", 0, NEVER, &TEXT),
    ("monitor", 0, NEVER, &DURATION),
    ("max_failure_ratio", 0, NEVER, &NUMBER),
    ("order", 4, NEVER, &ORDER),
]);

static RESOURCES: Schema = map(&[
    (
        "limits",
        0,
        NEVER,
        &map(&[
            ("cpus", 0, LATEST, &TEXT),
            ("cpus", STANDALONE, NEVER, &AMOUNT),
            ("memory", 0, NEVER, &TEXT),
            ("pids", 9, NEVER, &INTEGER),
        ]),
    ),
    (
        "reservations",
        0,
        NEVER,
        &map(&[
            ("cpus", 0, LATEST, &TEXT),
            ("cpus", STANDALONE, NEVER, &AMOUNT),
            ("memory", 0, NEVER, &TEXT),
            ("devices", STANDALONE, NEVER, &list(&ANY_MAP, false)),
            ("generic_resources", 5, NEVER, &list(&GENERIC_RESOURCE, false)),
        ]),
    ),
]);

static GENERIC_RESOURCE: Schema = map(&[(
    "discrete_resource_spec",
    0,
    NEVER,
    &map(&[("kind", 0, NEVER, &TEXT), ("value", 0, NEVER, &NUMBER)]),
)]);

static RESTART_POLICY: Schema = map(&[
    ("condition", 0, NEVER, &TEXT),
    ("delay", 0, NEVER, &DURATION),
    ("max_attempts", 0, NEVER, &INTEGER),
    ("window", 0, NEVER, &DURATION),
]);

static PLACEMENT: Schema = map(&[
    ("constraints", 0, NEVER, &TEXTS),
    ("preferences", 3, NEVER, &list(&map(&[("spread", 0, NEVER, &TEXT)]), false)),
    ("max_replicas_per_node", 8, NEVER, &INTEGER),
]);

static NETWORK: Schema = Schema {
    kinds: &[Kind::Mapping, Kind::Null],
    extras: 7,
    ..map(&[
        ("name", 5, NEVER, &TEXT),
        ("driver", 0, NEVER, &TEXT),
        ("driver_opts", 0, NEVER, &DRIVER_OPTS),
        ("ipam", 0, NEVER, &IPAM),
        ("external", 0, NEVER, &EXTERNAL),
        ("internal", 0, NEVER, &BOOLEAN),
        ("enable_ipv6", STANDALONE, NEVER, &BOOLEAN),
        ("enable_ipv4", PLUGIN_5, NEVER, &BOOLEAN),
        ("attachable", 2, NEVER, &BOOLEAN),
        ("labels", 0, NEVER, &LABELS),
    ])
};

static IPAM: Schema = map(&[
    ("driver", 0, NEVER, &TEXT),
    ("config", 0, NEVER, &list(&POOL, false)),
    ("options", STANDALONE, NEVER, &ANY_MAP),
]);

static POOL: Schema = map(&[
    ("subnet", 0, NEVER, &TEXT),
    ("ip_range", STANDALONE, NEVER, &TEXT),
    ("gateway", STANDALONE, NEVER, &TEXT),
    ("aux_addresses", STANDALONE, NEVER, &ANY_MAP),
]);

static VOLUME: Schema = Schema {
    kinds: &[Kind::Mapping, Kind::Null],
    extras: 7,
    ..map(&[
        ("name", 4, NEVER, &TEXT),
        ("driver", 0, NEVER, &TEXT),
        ("driver_opts", 0, NEVER, &DRIVER_OPTS),
        ("external", 0, NEVER, &EXTERNAL),
        ("labels", 0, NEVER, &LABELS),
    ])
};

static SECRET: Schema = Schema {
    extras: 7,
    ..map(&[
        ("name", 5, NEVER, &TEXT),
        ("file", 0, NEVER, &TEXT),
        ("external", 0, NEVER, &EXTERNAL_FILE),
        ("labels", 0, NEVER, &LABELS),
        ("driver", 8, NEVER, &TEXT),
        ("environment", PLUGIN_5, NEVER, &TEXT),
        ("driver_opts", 8, NEVER, &DRIVER_OPTS),
        ("template_driver", 8, NEVER, &TEXT),
    ])
};

static CONFIG: Schema = Schema {
    extras: 7,
    ..map(&[
        ("name", 5, NEVER, &TEXT),
        ("file", 0, NEVER, &TEXT),
        ("external", 0, NEVER, &EXTERNAL_FILE),
        ("labels", 0, NEVER, &LABELS),
        ("template_driver", 8, NEVER, &TEXT),
        ("content", PLUGIN_5, NEVER, &TEXT),
        ("environment", PLUGIN_5, NEVER, &TEXT),
    ])
};
