//! The daemon that a docker command reaches: through its socket, a TCP port or `ssh`.

use crate::session::{At, Target};
use crate::workbench::Workbench;
use docker::Unreached;
use host::machine::{self, Dialled};
use host::ssh::{Login, log_in};
use lab::{HostServer, Machine, PortState};
use os::users::User;

const SOCKET: &str = "/var/run/docker.sock";
/// What the client runs on the other end of `ssh`.
const DIAL: &str = "docker system dial-stdio";
const DIAL_DENIED: &str = "failed to open the raw stream connection: dial unix \
                           /var/run/docker.sock: connect: permission denied\n";

impl Workbench {
    pub(super) fn docker_host(&mut self, at: At, on: Machine, exec: &sh::Exec) -> Target {
        let address = docker::daemon_address(&exec.argv, &exec.vars);
        let Some((protocol, place)) = address.split_once("://") else { return Target::Nobody };
        let authority = place.split('/').next().unwrap_or(place);
        let reached = match protocol {
            "unix" if matches!(place, SOCKET | "/run/docker.sock") => {
                self.open_socket(on, &exec.user)
            }
            "tcp" => self.connect_tcp(on, authority),
            "ssh" => self.connect_ssh(at, on, authority),
            _ => Ok(Target::Nobody),
        };
        reached.unwrap_or_else(|why| Target::Unreached(address, why))
    }

    fn open_socket(&self, on: Machine, user: &User) -> Result<Target, Unreached> {
        let Some(engine) = self.lab.at(on).map(|node| node.engine()) else {
            return Ok(Target::Nobody);
        };
        if engine.files().stat(SOCKET).is_ok_and(|socket| !user.may_write(&socket)) {
            return Err(Unreached::SocketDenied);
        }
        Ok(if engine.has_socket() { Target::Machine(on) } else { Target::Nobody })
    }

    fn connect_tcp(&self, on: Machine, authority: &str) -> Result<Target, Unreached> {
        let (host, port) = authority.split_once(':').unwrap_or((authority, "2375"));
        let Some(port) = host::port_number(port) else { return Ok(Target::Nobody) };
        let (machine, address, state) = match machine::dial(&self.lab, on, host, port) {
            Dialled::UnknownName => return Err(Unreached::UnknownName(host.to_owned())),
            Dialled::NoRoute(address) => {
                return Err(Unreached::NoRoute(format!("{address}:{port}")));
            }
            Dialled::Reached { machine, address, state } => (machine, address, state),
        };
        match state {
            PortState::Host(HostServer::DockerApi { has_tls: false }) => {
                Ok(Target::Machine(machine))
            }
            PortState::Host(HostServer::DockerApi { has_tls: true }) => Err(Unreached::NeedsTls),
            PortState::Dropped => Err(Unreached::TimedOut(format!("{address}:{port}"))),
            PortState::Host(_) | PortState::Container | PortState::Refused => Ok(Target::Nobody),
        }
    }

    fn connect_ssh(&mut self, at: At, on: Machine, authority: &str) -> Result<Target, Unreached> {
        let (target, port) = authority.split_once(':').unwrap_or((authority, "22"));
        let host = target.rsplit('@').next().unwrap_or(target);
        let failure = |status, why: String| Unreached::Ssh { status, host: host.to_owned(), why };
        let admitted = self.with_system(at, on, |system| {
            let mut login = Login::plain(system, target);
            login.port = port;
            let admitted = log_in(system, &login).and_then(|it| it.for_program(DIAL));
            admitted.map_err(|refusal| refusal.into_text(system))
        });
        let admitted = admitted.map_err(|why| failure(255, why))?;
        self.open_socket(admitted.machine, &admitted.account.user)
            .map_err(|_| failure(1, DIAL_DENIED.to_owned()))
    }
}
