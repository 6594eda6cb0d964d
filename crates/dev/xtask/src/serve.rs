//! `serve`: the page on this machine, in a browser.
//!
//! With `--dev` the page is built for debugging, and again at every change. With `--lan` the other
//! machines of the network see it too, as small as it is published: a class needs no internet.

use std::net::TcpListener;
use std::path::Path;
use std::sync::Mutex;

use anyhow::Result;

use crate::common::say;
use crate::flags::Serve;
use crate::page::{self, Local, ONE_FILE};
use crate::{develop, publish, setup};

/// `cargo xtask serve`
pub(crate) fn command(flags: &Serve) -> Result<()> {
    if flags.dev {
        return develop(flags);
    }
    let mut folder = page::scratch();
    if flags.lan {
        publish::page(&folder)?;
    } else {
        say("building the page; minutes the first time, about one when no code has changed");
        folder.set_file_name("page-local");
        Local::Use.build(&folder)?;
    }
    serve(&listen(flags)?, &folder);
    Ok(())
}

fn develop(flags: &Serve) -> Result<()> {
    setup::wasm_target()?;
    let folder = page::scratch().with_file_name("page-dev");
    std::fs::create_dir_all(&folder)?;
    develop::build(&folder, 1);
    let listener = listen(flags)?;
    let served = folder.clone();
    std::thread::spawn(move || serve(&listener, &served));
    develop::watch(&folder);
    Ok(())
}

/// Only a teacher who hands her course out as one file needs the one-file edition, so it is packed
/// when the page first asks for it.
fn serve(listener: &TcpListener, folder: &Path) {
    let packing = Mutex::new(());
    server::serve_making(listener, folder, "/", &|path| {
        if path != ONE_FILE {
            return;
        }
        let _alone = packing.lock();
        if folder.join(ONE_FILE).exists() {
            return;
        }
        say("packing the one-file edition; about a minute the first time");
        if let Err(error) = publish::one_file(folder) {
            say(&format!("{error:#}"));
        }
    });
}

/// Listens, says where, and opens a browser there.
fn listen(flags: &Serve) -> Result<TcpListener> {
    let bind = if flags.lan { server::bind_for_all } else { server::bind };
    let wished = flags.port.unwrap_or(8080);
    let listener = bind(wished)?;
    let port = listener.local_addr()?.port();
    if port != wished {
        say(&format!("port {wished} is taken, using {port}"));
    }
    let address = format!("http://127.0.0.1:{port}/");
    println!("Enxame: {address}  (Ctrl+C ends it)");
    if flags.lan {
        let mut seen = false;
        for place in if_addrs::get_if_addrs()?.iter().filter(|place| !place.is_loopback()) {
            if place.ip().is_ipv4() {
                println!("for the other machines: http://{}:{port}/  ({})", place.ip(), place.name);
                seen = true;
            }
        }
        if !seen {
            say("this machine is in no network: nobody else can open the page");
        }
    }
    let has_screen = !cfg!(target_os = "linux")
        || ["DISPLAY", "WAYLAND_DISPLAY"].iter().any(|name| std::env::var_os(name).is_some());
    if has_screen && !flags.no_open {
        // The address was printed, so a browser that does not come is no failure.
        let _ = open::that_detached(&address);
    }
    Ok(listener)
}
