//! A machine's way into a swarm: certificate, raft membership, renewal, and what each answer
//! or silence leads to (SwarmKit `ca`, `node`, `manager/state/raft`).

use super::*;

impl Node {
    /// Handles a timer of joining, leaving or certificates.
    pub(crate) fn swarm_step(&mut self, cx: &mut dyn NodeContext, step: SwarmStep) {
        match step {
            SwarmStep::Certificate => self.ask_certificate(cx),
            SwarmStep::JoinFailed if self.joins_for(cx) < JOIN_GIVES_UP_US => {}
            SwarmStep::JoinFailed => self.join_failed(cx),
            SwarmStep::JoinTimeout if self.joins_for(cx) < JOIN_TIMEOUT_US => {}
            SwarmStep::JoinTimeout => {
                let entering = self.swarm.as_mut().and_then(|swarm| swarm.entering.as_mut());
                if let Some(call) = entering.and_then(|entering| entering.call.take()) {
                    self.finish(cx, call, Err(unavailable(texts::JOIN_TIMEOUT)));
                }
            }
            SwarmStep::Open => self.opening = false,
            SwarmStep::Resend(peer) => self.resend(cx, peer),
            SwarmStep::JoinRaft => self.ask_join_raft(cx),
            SwarmStep::Renew => self.ask_renewal(cx),
            SwarmStep::RenewInTime => self.renew_in_time(cx),
            SwarmStep::Rejoin => self.rejoin(cx),
            SwarmStep::ManagerStops => self.manager_stops(cx),
            SwarmStep::Left => self.left(cx),
        }
    }

    /// How long the present join has lasted. Alarms check it, because those of an earlier join may
    /// still ring.
    fn joins_for(&self, cx: &dyn NodeContext) -> u64 {
        let entering = self.swarm.as_ref().and_then(|swarm| swarm.entering.as_ref());
        entering.map_or(0, |entering| cx.now().since_us(entering.since))
    }

    /// Asks another daemon for something that concerns this node.
    pub(super) fn ask(
        &mut self,
        cx: &mut dyn NodeContext,
        addr: &str,
        about: About,
        request: JoinRequest,
    ) {
        let rpc = Rpc(cx.number());
        let patience = if matches!(about, About::JoinRaft) { JOIN_RAFT_US } else { CA_US };
        // The answer may get lost, or the other daemon may die before it answers.
        self.after(cx, patience, Timer::Deadline { rpc });
        self.questions.insert(rpc, Question { about, asked: None });
        let (origin, request) = (self.machine, Box::new(request));
        self.send_to_manager(cx, addr, Wire::Join { rpc, origin, proxied: false, request });
    }

    pub(super) fn ask_certificate(&mut self, cx: &mut dyn NodeContext) {
        let Some(entering) = self.swarm.as_ref().and_then(|swarm| swarm.entering.as_ref()) else {
            return;
        };
        let (token, remote) = (entering.token.clone(), entering.remote.clone());
        let request = JoinRequest::IssueCertificate { token, availability: entering.availability };
        self.ask(cx, &remote, About::Certificate, request);
    }

    fn join_failed(&mut self, cx: &mut dyn NodeContext) {
        let entering = self.swarm.as_mut().and_then(|swarm| swarm.entering.take());
        let Some(entering) = entering else { return };
        self.abandon_tasks(cx);
        self.swarm = None;
        self.keep_state_files(cx);
        let error = entering.failure.unwrap_or_else(texts::deadline);
        cx.note(Note::JoinFailed(error.clone()));
        if let Some(call) = entering.call {
            self.finish(cx, call, Err(error));
        }
    }

    /// Ends a join whose manager could not start. A promoted node shows the error and tries again
    /// (moby `daemon/cluster/noderunner.go`, `handleNodeExit`).
    fn manager_failed(&mut self, cx: &mut dyn NodeContext, error: ApiError) {
        let Some(swarm) = &mut self.swarm else { return };
        if swarm.manager.as_ref().is_none_or(|manager| manager.raft.is_some()) {
            return;
        }
        if let Some(entering) = swarm.entering.as_mut().filter(|entering| entering.call.is_some()) {
            entering.failure = Some(error);
            return self.join_failed(cx);
        }
        swarm.error = error.message;
        self.step_later(cx, SwarmStep::JoinRaft);
    }

    /// The address of any other manager.
    fn a_manager(&mut self) -> Option<String> {
        let swarm = self.swarm.as_ref()?;
        let me = swarm.certificate.as_ref().map(|c| c.node);
        let others = swarm.managers.iter().filter(|(id, _)| Some(*id) != me);
        let others: Vec<&String> = others.map(|(_, addr)| addr).collect();
        let count = u32::try_from(others.len()).unwrap_or(0);
        let picked = self.rng.stream("remotes").pick(count)?;
        others.get(picked as usize).map(|addr| (*addr).clone())
    }

    pub(crate) fn ask_join_raft(&mut self, cx: &mut dyn NodeContext) {
        let Some(swarm) = &self.swarm else { return };
        let waits = swarm.manager.as_ref().is_some_and(|p| p.raft.is_none() && !p.removed);
        let (Some(certificate), true) = (&swarm.certificate, waits) else { return };
        let request = JoinRequest::JoinRaft { node: certificate.node, addr: swarm.addr.clone() };
        if let Err(error) = self.manager_can_listen() {
            return self.manager_failed(cx, error);
        }
        match self.a_manager() {
            Some(remote) => self.ask(cx, &remote, About::JoinRaft, request),
            None => self.step_later(cx, SwarmStep::JoinRaft),
        }
    }

    pub(super) fn ask_renewal(&mut self, cx: &mut dyn NodeContext) {
        let Some(swarm) = &self.swarm else { return };
        let (Some(certificate), Some(_)) = (&swarm.certificate, swarm.renewing) else { return };
        let request = JoinRequest::RenewCertificate { node: certificate.node };
        let leads = swarm.manager.as_ref().is_some_and(Manager::leads);
        let remote = if leads { Some(swarm.addr.clone()) } else { self.a_manager() };
        match remote {
            Some(remote) => self.ask(cx, &remote, About::Renew, request),
            None => self.step_later(cx, SwarmStep::Renew),
        }
    }

    /// Tries a step again after a pause.
    pub(super) fn step_later(&self, cx: &mut dyn NodeContext, step: SwarmStep) {
        self.after(cx, RETRY_US, Timer::Swarm(step));
    }

    /// Handles the answer to a question about joining, a certificate or leaving.
    pub(crate) fn join_answer(
        &mut self,
        cx: &mut dyn NodeContext,
        rpc: Rpc,
        answer: Result<Box<JoinResponse>, ApiError>,
        managers: Vec<(NodeId, String)>,
    ) {
        let Some(question) = self.questions.remove(&rpc) else { return };
        match question.about {
            About::Certificate => self.certificate_answer(cx, answer, managers),
            About::JoinRaft => self.join_raft_answer(cx, answer),
            About::Renew => self.renewal_answer(cx, answer),
            About::Probe => self.probe_answered(cx, rpc, answer.err().map(|_| Broken::Refused)),
            About::Leaving => self.after(cx, LEAVE_US, Timer::Swarm(SwarmStep::Left)),
            About::Control(..) => {}
        }
    }

    /// Handles a call that failed, or reached a node that cannot answer it.
    pub(crate) fn join_broken(&mut self, cx: &mut dyn NodeContext, rpc: Rpc, why: Broken) {
        let Some(question) = self.questions.remove(&rpc) else { return };
        match question.about {
            About::Certificate => self.certificate_broken(cx, why),
            About::JoinRaft => self.step_later(cx, SwarmStep::JoinRaft),
            About::Renew => self.step_later(cx, SwarmStep::Renew),
            About::Probe => self.probe_answered(cx, rpc, Some(why)),
            About::Leaving | About::Control(..) => {}
        }
    }

    fn certificate_broken(&mut self, cx: &mut dyn NodeContext, why: Broken) {
        let entering = self.swarm.as_ref().and_then(|swarm| swarm.entering.as_ref());
        let Some(remote) = entering.map(|entering| &entering.remote) else { return };
        match why {
            Broken::Refused | Broken::NotLeader => {
                let error = texts::cannot_dial(self.engine.release(), remote, "connection refused");
                self.certificate_refused(cx, error);
            }
            Broken::Silent => {
                self.after(cx, JOIN_RETRY_US, Timer::Swarm(SwarmStep::Certificate));
            }
        }
    }

    fn certificate_refused(&mut self, cx: &mut dyn NodeContext, error: ApiError) {
        let now = cx.now();
        let entering = self.swarm.as_mut().and_then(|swarm| swarm.entering.as_mut());
        let Some(entering) = entering else { return };
        entering.failure = Some(error);
        let (since, waiting) = (entering.since, entering.call.is_some());
        let next = Timestamp(now.0 + JOIN_RETRY_US);
        let (at, step) = if waiting && next.since_us(since) > JOIN_GIVES_UP_US + 1_000_000 {
            (Timestamp(since.0 + JOIN_GIVES_UP_US + 80_000), SwarmStep::JoinFailed)
        } else {
            (next, SwarmStep::Certificate)
        };
        self.after(cx, at.since_us(now), Timer::Swarm(step));
    }

    fn certificate_answer(
        &mut self,
        cx: &mut dyn NodeContext,
        answer: Result<Box<JoinResponse>, ApiError>,
        mut managers: Vec<(NodeId, String)>,
    ) {
        let certificate = match answer.map(|response| *response) {
            Ok(JoinResponse::Certificate(certificate)) => certificate,
            Ok(JoinResponse::Joined { .. } | JoinResponse::Healthy) => return,
            Err(error) => {
                self.certificate_refused(cx, error);
                return;
            }
        };
        let entering = |swarm: &&mut SwarmNode| swarm.entering.is_some();
        let Some(swarm) = self.swarm.as_mut().filter(entering) else { return };
        let description = description(&self.config, self.engine.release(), &certificate);
        // The manager that was asked comes first in the list.
        let remote = swarm.entering.as_ref().map(|entering| entering.remote.as_str());
        managers.sort_by_key(|(_, addr)| Some(addr.as_str()) != remote);
        if let (Some(remote), Some((_, addr))) = (remote, managers.first_mut()) {
            // Until its first session a node uses the typed address, which raft may not have.
            remote.clone_into(addr);
        }
        swarm.managers.clone_from(&managers);
        swarm.agent = Some(Agent::new(certificate.node, description, managers));
        let role = certificate.role;
        swarm.certificate = Some(certificate);
        self.plan_renewal(cx);
        if role == NodeRole::Manager {
            self.become_manager(cx);
        }
    }

    fn become_manager(&mut self, cx: &mut dyn NodeContext) {
        if let Some(swarm) = &mut self.swarm {
            swarm.manager = Some(Manager::new());
            self.ask_join_raft(cx);
        }
    }

    fn join_raft_answer(
        &mut self,
        cx: &mut dyn NodeContext,
        answer: Result<Box<JoinResponse>, ApiError>,
    ) {
        let (raft_id, members) = match answer.map(|response| *response) {
            Ok(JoinResponse::Joined { raft_id, members }) => (raft_id, members),
            Ok(JoinResponse::Certificate(_) | JoinResponse::Healthy) => return,
            Err(error) => {
                let error = error.within("manager stopped: can't initialize raft node");
                return self.manager_failed(cx, error);
            }
        };
        let Some(swarm) = &mut self.swarm else { return };
        let Some(manager) = &mut swarm.manager else { return };
        swarm.error.clear();
        if manager.raft.is_none() {
            manager.book = members.into_iter().map(|(id, _, addr)| (id, addr)).collect();
            let config = raft_config(manager);
            manager.raft = Some(Raft::new(raft_id, config, &mut draw(&mut self.rng)));
        }
        self.start_ticks(cx);
    }

    fn renewal_answer(
        &mut self,
        cx: &mut dyn NodeContext,
        answer: Result<Box<JoinResponse>, ApiError>,
    ) {
        let Ok(JoinResponse::Certificate(certificate)) = answer.map(|response| *response) else {
            self.step_later(cx, SwarmStep::Renew);
            return;
        };
        let Some(swarm) = &mut self.swarm else { return };
        let role = certificate.role;
        if swarm.renewing.is_some_and(|wanted| wanted != role) {
            let most = RENEW_AGAIN_US * (1 + (1 << swarm.refused_roles.min(9)));
            swarm.refused_roles += 1;
            let wait = self.rng.stream("renewal-again").range(0, most);
            self.after(cx, wait, Timer::Swarm(SwarmStep::Renew));
            return;
        }
        (swarm.renewing, swarm.refused_roles) = (None, 0);
        let not_after = certificate.not_after;
        let before = swarm.certificate.replace(certificate);
        let manages = swarm.manager.is_some();
        self.show_tls();
        self.plan_renewal(cx);
        if before.is_some_and(|before| before.role == role) {
            cx.note(Note::CertificateRenewed { not_after });
            return;
        }
        cx.note(Note::RoleChanged { role });
        match role {
            NodeRole::Manager if manages => {}
            NodeRole::Manager => self.become_manager(cx),
            NodeRole::Worker => self.stop_manager(cx),
        }
    }
}
