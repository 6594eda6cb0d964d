//! The page's own words: Portuguese, English, then other languages in the order of `Tongue::ALL`.
//! What the docker client prints is not here: it stays English, as everywhere.

use locale::Tongue;

/// Puts `values` in the place of each `{}`, in order.
pub(crate) fn fill(pattern: &str, values: &[&str]) -> String {
    let mut out = String::with_capacity(pattern.len() + 16);
    let mut values = values.iter();
    let mut rest = pattern;
    while let Some((before, after)) = rest.split_once("{}") {
        out.push_str(before);
        out.push_str(values.next().copied().unwrap_or(""));
        rest = after;
    }
    out.push_str(rest);
    out
}

/// A language's text among texts in the order of [`Tongue::ALL`].
pub(crate) const fn pick<'t>(tongue: Tongue, texts: &[&'t str]) -> &'t str {
    match (texts.split_at_checked(tongue as usize), texts) {
        (Some((_, [text, ..])), _) | (_, [_, text, ..] | [text]) => text,
        (_, []) => "",
    }
}

macro_rules! words {
    ($what:literal $words:ident $($name:ident: $pt:literal $(, $other:literal)+;)*) => {
        #[doc = $what]
        #[allow(missing_docs, reason = "each text says what it is")]
        #[derive(Debug)]
        pub(crate) struct $words { $(pub(crate) $name: &'static str,)* }

        impl $words {
            /// The texts in a language.
            pub(crate) fn of(tongue: locale::Tongue) -> &'static Self {
                use locale::Tongue;
                const fn texts(tongue: Tongue) -> $words {
                    $words { $($name: $crate::text::pick(tongue, &[$pt $(, $other)+]),)* }
                }
                static ALL: [$words; Tongue::ALL.len()] = {
                    let mut all = [const { texts(Tongue::Portuguese) }; Tongue::ALL.len()];
                    let mut place = 0;
                    while place < all.len() {
                        all[place] = texts(Tongue::ALL[place]);
                        place += 1;
                    }
                    all
                };
                &ALL[tongue as usize]
            }

            #[cfg(test)]
            pub(crate) const TEXTS: &[&[&str]] = &[$(&[$pt $(, $other)+],)*];
        }
    };
}

// Behind the macro, which it uses.
pub(crate) mod files;

impl Words {
    /// The texts that come with the program's second part: only what is drawn with it may ask.
    pub(crate) fn more(&self) -> &'static More {
        More::of(self.tongue())
    }

    pub(crate) fn tongue(&self) -> Tongue {
        Tongue::ALL.iter().copied().find(|tongue| Self::of(*tongue) == self).unwrap_or_default()
    }
}

impl PartialEq for Words {
    fn eq(&self, other: &Self) -> bool {
        std::ptr::eq(self, other)
    }
}

words! {
    "One language's texts, as far as the page needs them before there is a lab."
    Words
    own_name: "Português", "English";
    untranslated: "em português", "in Portuguese";
    skip: "Ir para o terminal", "Skip to the terminal";
    lesson: "Lição", "Lesson";
    lessons: "Lições", "Lessons";
    after_lessons: "depois de {}", "after {}";
    before: "Recomendado antes:", "Recommended before:";
    this_in: "Em português", "In English";
    free_lab: "Laboratório livre", "Free lab";
    free_lab_prose: "Aqui não há roteiro. Três ideias para começar:",
        "There is no script here. Three ideas to begin with:";
    try_init: "1. Crie um swarm.", "1. Create a swarm.";
    try_nodes: "1. Veja os nós do swarm.", "1. Look at the nodes of the swarm.";
    try_service: "2. Ponha um site no ar, com três réplicas.", "2. Run a site with three replicas.";
    try_visit: "3. Acesse o site e siga a requisição no mapa.",
        "3. Visit the site and follow the request on the map.";
    free_lab_more: "Para provocar uma falha, clique em uma máquina ou tarefa no mapa. Para abrir \
        uma lição, clique no título, lá em cima.",
        "To cause a fault, click a machine or a task on the map. To open a lesson, click the \
            title above.";
    step_of: "Passo {} de {}", "Step {} of {}";
    minutes: "{} minutos", "{} minutes";
    steps_done: "{} passos concluídos", "{} steps done";
    step_done: "1 passo concluído", "1 step done";
    check: "Verificação", "Checks";
    after_line: "depois de “{}”", "after “{}”";
    seconds_left: "em {} s", "in {} s";
    skip_time: "adiantar", "skip ahead";
    guess_first: "responda primeiro", "answer first";
    pass_over: "Pular a pergunta", "Skip the question";
    to_lesson: "Ir para a lição (F2)", "Skip to the lesson (F2)";
    undone: "Você desfez a última ação.", "You undid the last action.";
    undone_line: "Você desfez `{}`.", "You undid `{}`.";
    long_answer: "Linhas na resposta: {}.", "Lines in the answer: {}.";
    show_time: "Relógio e linha do tempo", "Clock and timeline";
    met: "feito: ", "met: ";
    part: "em parte: ", "in part: ";
    waiting: "falta: ", "missing: ";
    broken: "quebrado: ", "broken: ";
    hint: "Dica {}", "Hint {}";
    solution: "Solução", "Solution";
    show_me: "Mostre-me", "Show me";
    show_stop: "Parar", "Stop";
    show_me_title: "Digita a solução nos terminais, devagar. Conta como ajuda.",
        "Types the solution in the terminals, slowly. It counts as help.";
    the_answer: "Resposta: **{}**", "Answer: **{}**";
    in_a_terminal: "No mapa, ou em um terminal: `{}`", "On the map, or in a terminal: `{}`";
    kill_on_map: "No mapa, clique em `{}` e mate o contêiner.",
        "On the map, click `{}` and kill its container.";
    press_add: "Clique em + instância.", "Click + instance.";
    press_interrupt: "Aperte Ctrl+C.", "Press Ctrl+C.";
    wait_seconds: "Espere {} segundos.", "Wait {} seconds.";
    back_to_step: "Voltar ao início do passo", "Back to the start of the step";
    restart: "Recomeçar a lição", "Restart the lesson";
    next_lesson: "Próxima lição", "Next lesson";
    finished: "Lição concluída", "Lesson finished";
    answer: "Responder", "Answer";
    your_answer: "Sua resposta", "Your answer";
    answered: "Sua resposta: {}", "Your answer: {}";
    to_prompt: "Levar ao prompt do {}: {}", "Put into the prompt of {}: {}";
    simulated: "O cluster é simulado neste navegador. Nada do que você digita sai desta página.",
        "The cluster is simulated in this browser. Nothing you type leaves this page.";
    map: "Mapa", "Map";
    map_label: "Mapa do cluster: {} máquinas, {} serviços",
        "Map of the cluster: {} machines, {} services";
    table: "Tabela", "Table";
    terminal: "Terminal", "Terminal";
    terminals: "Terminais", "Terminals";
    panes: "Painéis", "Panes";
    view_as: "Forma de ver", "View as";
    faults: "Falhas", "Faults";
    legend: "Legenda", "Legend";
    services: "Serviços", "Services";
    machines: "Máquinas", "Machines";
    tasks_on: "Tarefas no {}", "Tasks on {}";
    leader: "líder", "leader";
    manager: "gerente", "manager";
    worker: "trabalhador", "worker";
    no_swarm: "sem swarm", "no swarm";
    locked: "trancado", "locked";
    off: "desligada", "off";
    frozen: "congelada", "frozen";
    cut: "sem cabo", "cable cut";
    slow: "+{} ms", "+{} ms";
    side: "lado {}", "side {}";
    no_daemon: "docker parado", "docker stopped";
    disk_full: "disco cheio", "disk full";
    nothing_here: "nenhum contêiner", "no container";
    takes_none: "não recebe tarefas", "takes no tasks";
    behind: "antes: {}", "before: {}";
    waiting_node: "esperando um nó", "waiting for a node";
    container_of: "contêiner local", "local container";
    ingress: "ingress", "ingress";
    ingress_none: "ingress: nasce com o swarm", "ingress: comes with the swarm";
    ingress_no_port: "nenhum serviço na malha", "no service in the mesh";
    mesh: "malha de roteamento", "routing mesh";
    send_to: ":{} enviar uma requisição ao {}", ":{} send a request to {}";
    not_yet_swarm:
        "Ainda não há swarm. Aqui vão aparecer as tarefas de cada serviço e o caminho de cada \
            requisição.",
        "There is no swarm yet. The tasks of each service and the path of each request appear \
         here.";
    request: "Requisição", "Request";
    send_1: "Enviar 1", "Send 1";
    send_100: "Enviar 100", "Send 100";
    requests_to: "{} requisições a {}", "{} requests to {}";
    failures: "falhas", "failures";
    answered_by: "respondeu {} no {}", "{} on {} answered";
    hop_client: "O cliente chama {}.", "The client calls {}.";
    hop_no_task: "O {} não tem tarefa do serviço.", "{} has no task of the service.";
    hop_ingress: "O {} entrega à rede ingress; o serviço atende no VIP {}.",
        "{} hands it to ingress; the service answers at VIP {}.";
    hop_ring: "O rodízio do {} escolhe {} no {}.", "Round robin on {} picks {} on {}.";
    hop_local: "A porta leva direto ao contêiner no {}.", "The port leads straight to the \
        container on {}.";
    refused: "Conexão recusada: nada escuta na porta {} do {}.",
        "Connection refused: nothing is listening on port {} of {}.";
    no_answer: "Sem resposta: o tempo de espera acabou.",
        "No answer: nothing came back before the client gave up.";
    empty_reply: "A conexão fechou sem resposta.", "The connection closed without an answer.";
    unknown_host: "O nome {} não existe.", "The name {} does not resolve.";
    unreachable: "Não há rota até {}.", "There is no route to {}.";
    open_port: "OPEN PORT", "OPEN PORT";
    no_port: "nenhuma porta publicada", "no published port";
    open_port_label: "Abrir a porta {} do {}", "Open port {} of {}";
    close: "Fechar", "Close";
    docker_command: "O comando que mostra isto", "The command that shows this";
    state: "Estado", "State";
    desired: "desejado", "desired";
    why: "Por quê?", "Why?";
    why_none: "Nada registrado sobre isto ainda.", "Nothing recorded about this yet.";
    what_to_break: "Quebrar ou consertar", "Break or mend";
    power_off: "Desligar da tomada", "Pull the plug";
    power_on: "Ligar", "Power on";
    freeze: "Congelar", "Freeze";
    thaw: "Descongelar", "Thaw";
    cut_cable: "Cortar o cabo", "Cut the cable";
    mend_cable: "Religar o cabo", "Mend the cable";
    slow_cable: "Cabo lento (+200 ms)", "Slow cable (+200 ms)";
    stop_docker: "Parar o docker", "Stop docker";
    start_docker: "Iniciar o docker", "Start docker";
    kill_docker: "Matar o dockerd (-9)", "Kill dockerd (-9)";
    kill_task: "Matar este contêiner", "Kill this container";
    registry_off: "Derrubar o registro de imagens", "Registry off";
    registry_on: "Religar o registro de imagens", "Registry on";
    term: "termo", "term";
    index: "índice", "index";
    vote: "voto", "vote";
    quorum_of: "{} de {} gerentes no ar, precisa de {}", "{} of {} managers up, {} needed";
    gone: "caiu", "gone";
    still_counted: "o gerente ainda acha que ela está no ar",
        "the manager still thinks that it is up";
    counted: "(o gerente conta {})", "(the manager counts {})";
    quorum_split: "Rede dividida: {}. O lado maior tem {} de {}, precisa de {}",
        "Split network: {}. The largest side has {} of {}, {} needed";
    leaving: "parando", "stopping";
    raft_later: "começa com o primeiro gerente", "begins with the first manager";
    raft_lost: "sem maioria: as tarefas seguem, nenhum comando do swarm é aceito",
        "no majority: tasks go on, no swarm command is accepted";
    raft_electing: "sem líder: os gerentes elegem outro, os comandos esperam",
        "no leader: the managers elect another one, commands wait";
    raft_ok: "gerentes que podem faltar: {}", "managers that may fail: {}";
    open_raft: "Abrir Raft", "Open Raft";
    raft_leader: "Líder", "Leader";
    raft_follower: "Seguidor", "Follower";
    raft_candidate: "Candidato", "Candidate";
    raft_isolated: "Isolado", "Isolated";
    raft_off: "Desligado", "Off";
    itself: "em si mesmo", "itself";
    timer: "prazo de eleição: {} de {} s", "election timer: {} of {} s";
    works_now: "O que funciona agora", "What works now";
    works_tasks: "As tarefas atuais continuam rodando.", "Running tasks go on running.";
    works_ports: "As portas publicadas respondem.", "Published ports answer.";
    works_commands: "O swarm aceita comandos nos gerentes.", "The swarm takes commands on \
        managers.";
    works_replace: "O swarm substitui a tarefa que cair.", "A task that fails is replaced.";
    no_commands: "Comandos do swarm esperam e falham: falta maioria.",
        "Swarm commands wait and fail: there is no majority.";
    no_replace: "Sem líder, o swarm não substitui a tarefa que cair.",
        "A task that fails is not replaced until there is a leader.";
    tasks: "Tarefas", "Tasks";
    name: "Nome", "Name";
    address: "Endereço", "Address";
    role: "Papel", "Role";
    machine: "Máquina", "Machine";
    replicas: "Réplicas", "Replicas";
    image: "Imagem", "Image";
    ports: "Portas", "Ports";
    node: "Nó", "Node";
    error: "Erro", "Error";
    container: "Contêiner", "Container";
    containers: "Contêineres fora do swarm", "Containers outside the swarm";
    on: "ligada", "on";
    add_machine: "instância", "instance";
    models: "modelos", "templates";
    model_3_2: "3 gerentes e 2 trabalhadores", "3 managers and 2 workers";
    model_5: "5 gerentes", "5 managers";
    model_1_1: "1 gerente e 1 trabalhador", "1 manager and 1 worker";
    model_1: "Uma máquina só", "A single machine";
    model_5_loose: "5 máquinas soltas", "5 loose machines";
    model_note: "Começa um laboratório livre novo. O atual continua guardado.",
        "Starts a new free lab. The present one stays saved.";
    busy: "ocupado", "busy";
    output_of: "Saída do {}", "Output of {}";
    command_on: "Comando no {}: ", "Command on {}: ";
    running_hint: "O comando ainda está rodando. Pode digitar o próximo; Ctrl+C interrompe.",
        "The command is still running. You can type the next one; Ctrl+C interrupts.";
    machine_off: "O {} está desligado.", "{} is off.";
    finished_ok: "{}: terminou.", "{}: finished.";
    finished_bad: "{}: falhou com {}.", "{}: failed with {}.";
    commands_dropped: "Comandos mais antigos não são mais mostrados",
        "Older commands are no longer shown";
    lines_dropped: "{} linhas antigas não são mais mostradas",
        "{} older lines are no longer shown";
    keys: "Teclas", "Keys";
    key_up: "comando anterior", "previous command";
    key_down: "próximo comando", "next command";
    key_run: "rodar o comando", "run the command";
    key_save: "salvar o arquivo", "save the file";
    key_end: "sair do editor", "leave the editor";
    time: "Tempo simulado", "Simulated time";
    pause: "Pausar o tempo", "Pause time";
    resume: "Continuar o tempo", "Resume time";
    next_event: "Ir ao próximo evento", "Go to the next event";
    speed: "Velocidade", "Speed";
    speed_auto: "auto", "auto";
    speed_auto_label: "auto: acelera enquanto um comando espera",
        "auto: speeds up while a command waits";
    undo: "Desfazer o último comando (Ctrl+Z)", "Undo the last command (Ctrl+Z)";
    redo: "Refazer", "Redo";
    theme: "Alternar tema claro e escuro", "Switch between light and dark";
    language: "Idioma", "Language";
    help: "Ajuda e atalhos", "Help and keys";
    timeline: "Linha do tempo", "Timeline";
    timeline_label: "Linha do tempo: {} comandos e eventos até agora",
        "Timeline: {} commands and events so far";
    offline: "Pronto para usar sem internet", "Ready to use without internet";
    saved: "Salvo neste navegador", "Saved in this browser";
    not_saved: "Aqui nada fica guardado: baixe seu trabalho.",
        "Nothing is kept here: download your work.";
    storage_full: "O espaço do navegador acabou: o que você fizer agora não fica guardado. Baixe \
        seu trabalho.",
        "The browser's storage is full: what comes now is not kept. Download your work.";
    download_work: "Baixar meu trabalho", "Download my work";
    simulator_coming: "Carregando o simulador…", "Loading the simulator…";
    simulator_asked: "Carregando o simulador; sua ação será executada em seguida…",
        "Loading the simulator; your action will run next…";
    simulator_work: "Carregando o simulador e o seu trabalho…",
        "Loading the simulator and your work…";
    simulator_failed: "O simulador não carregou ({}). Confira a conexão: esta página continua tentando, e o que você digitou está esperando aqui.",
        "The simulator did not load ({}). Check the connection: this page keeps trying, and what you typed is waiting here.";
    simulator_gone: "Saiu uma versão nova do Enxame enquanto esta página carregava.", "A newer Enxame came out while this page was loading.";
    stuck: "O simulador está demorando…", "The simulator is taking long…";
    break_off: "Cancelar o último comando", "Cancel the last command";
    playing: "Refazendo o seu trabalho…", "Replaying your work…";
    stop_here: "Parar aqui", "Stop here";
    share: "Compartilhar", "Share";
    kept_elsewhere: "Aberto em outra aba: o que você faz aqui não fica guardado.",
        "Open in another tab: what you do here is not kept.";
    keep_here: "Guardar aqui", "Keep it here";
    reload: "Recarregar", "Reload";
    corrupt: "O trabalho guardado não pôde ser lido. Ele foi posto de lado e o laboratório \
        começou de novo.",
        "The saved work could not be read. It was set aside and the lab has started over.";
    download_aside: "Baixar a cópia posta de lado", "Download the copy set aside";
    dismiss: "Dispensar", "Dismiss";
    lesson_errors: "A lição {} tem erros e não foi aberta:", "The lesson {} has errors and was \
        not opened:";
    lesson_fetch: "A lição {} não pôde ser lida: {}", "The lesson {} could not be read: {}";
    lesson_drop: "Solte para abrir, ou para copiar para uma máquina",
        "Drop to open, or to copy to a machine";
    not_md: "{} não abre aqui: só lições (.md) e trabalhos baixados desta página (.json).",
        "{} does not open here: only lessons (.md) and work downloaded from this page (.json).";
    help_title: "Teclado", "Keyboard";
    help_tab: "completa; duas vezes, lista as opções", "completes; twice, lists the choices";
    help_interrupt: "interrompe; com texto selecionado, copia", "interrupts; with text selected, \
        copies";
    help_history: "percorre o histórico da máquina", "walks through the machine's history";
    help_search: "procura no histórico", "searches the history";
    help_words: "apaga a palavra anterior (Ctrl+W é do navegador)",
        "deletes the previous word (Ctrl+W belongs to the browser)";
    help_undo: "com o prompt vazio, desfaz o último comando", "on an empty prompt, undoes the \
        last command";
    help_clear: "limpa a tela", "clears the screen";
    help_words_lab: "Palavras do laboratório: ajuda, dica, passo, desfazer, refazer, solução; \
        desligar, ligar, congelar, cortar, religar e o nome da máquina; fechar ou abrir, a \
        máquina e a porta.",
        "Words of the lab: helpme, hint, step, undo, redo, solution; turnoff, turnon, freeze, \
            unplug, replug and the machine's name; closeport or openport, the machine and a port.";
    port_closed: "fechada: {}", "closed: {}";
}

words! {
    "The other texts."
    More
    past: "Você está vendo {}, no passado. Se digitar algo, você começa outro caminho, e o atual \
        continua guardado.",
        "You are looking at {}: the lab as it was. If you type something, you start a new branch, \
         and this one is kept.";
    step_passed: "Passo concluído", "Step done";
    you_said: "Você disse: ", "You said: ";
    happened: "Aconteceu: ", "What happened: ";
    guessed_right: "Você acertou.", "You were right.";
    earlier_tasks: "{} tarefas anteriores", "{} earlier tasks";
    go_on: "Continuar", "Continue";
    all_columns: "Ver todas as colunas", "See all columns";
    help_lesson: "vai do prompt para a lição, e volta",
        "goes from the prompt to the lesson, and back";
    help_columns: "mostra todas as colunas da última tabela", "shows all columns of the last table";
    believed_up: "O gerente ainda acha que está no ar:", "The manager still thinks this is up:";
    no_address: "Acabaram os endereços IP da rede de:", "No IP address is left in the network of:";
    none_exists: "não há", "none";
    no_labels: "sem rótulos", "no labels";
    stale_request: "O cluster mudou depois desta requisição.",
        "The cluster has changed since this request.";
    has_majority: "com maioria", "majority";
    no_majority: "sem maioria", "no majority";
    legend_half: "Ready, Starting, parando", "Ready, Starting, stopping";
    legend_gone: "caiu, mas consta como Running", "gone, but listed as Running";
    legend_mesh: "porta da malha", "port of the mesh";
    legend_own: "porta de um contêiner só", "port of one container";
    present: "Voltar ao presente", "Back to the present";
    travel: "Momento mostrado", "Moment shown";
    other_ways: "Outros caminhos", "Other ways";
    ways_note: "Ao desfazer ou voltar no tempo, o que vinha depois fica aqui.",
        "When you undo or go back in time, what came after stays here.";
    share_note: "Quem abrir vê o laboratório como está agora e pode continuar daí. Nada é enviado \
        a servidor nenhum.",
        "Whoever opens it sees the lab as it is now and can go on from it. Nothing is sent to any \
            server.";
    share_link: "Criar um link", "Make a link";
    share_lesson: "Criar um link só da lição", "Make a link to the lesson alone";
    share_file: "Baixar o trabalho (arquivo)", "Download the work (file)";
    share_script: "Baixar os comandos (script)", "Download the commands (script)";
    share_svg: "Baixar o mapa (SVG)", "Download the map (SVG)";
    share_png: "Baixar o mapa (PNG)", "Download the map (PNG)";
    all_note: "Todas as suas lições em um arquivo. Em outro aparelho, abra-o pela lista de lições \
        para continuar. Você também pode entregá-lo ao professor.",
        "All your lessons in one file. On another device open it from the lesson list to \
         continue, or hand it in.";
    how_long: "O que você faz fica só neste navegador, até alguém limpar os dados dele. Safari, \
        iPhone e iPad também apagam tudo depois de 7 dias de uso sem abrir esta página.",
        "What you do stays in this browser alone, until somebody clears its data. Safari, iPhone \
            and iPad also clear everything after 7 days of use without opening this page.";
    loose: " Se faltar espaço, este navegador também pode apagar.",
        " When it needs room, this browser may clear it too.";
    open_file: "Abrir um arquivo…", "Open a file…";
    unread: "O navegador não deixou ler agora o trabalho guardado em: {}. Nada foi apagado, e esta \
        página continua tentando.",
        "The browser could not read the work saved in: {}. Nothing was deleted, and this page \
         will keep trying.";
    begin_beside: "Começar outro, à parte", "Begin another one beside it";
    missing: "O arquivo foi baixado sem isto: {}. O navegador não deixou ler agora, e nada foi \
        apagado: baixe tudo de novo daqui a pouco.",
        "The file was downloaded without this: {}. The browser did not let it be read now, and \
            nothing was deleted: download all once more in a moment.";
    link_from_disk: "Esta página está aberta de um arquivo deste computador: um link dela não abre \
        em outro. Baixe o trabalho e envie o arquivo.",
        "This page is open from a file of this computer: a link to it opens on no other. Download \
            the work and send the file.";
    your_name: "Seu nome", "Your name";
    all_download: "Baixar tudo", "Download all";
    aside: "Esta aba voltou a guardar o seu trabalho. O da outra aba ficou à parte:",
        "This tab is saving your work again. The other tab's work was kept separately:";
    beside: "O trabalho, como estava, ficou guardado à parte:",
        "The work, as it was, is saved separately:";
    former_lab: "O laboratório anterior continua guardado, no menu das lições.",
        "The former lab stays saved, in the menu of lessons.";
    former_labs: "Laboratórios livres anteriores", "Former free labs";
    swarm_of: "Gerentes: {}, trabalhadores: {}", "Managers: {}, workers: {}";
    machines_of: "Máquinas: {}", "Machines: {}";
    delete: "Apagar", "Delete";
    delete_for_good: "Apagar de vez", "Delete for good";
    never_ended: "Da última vez, «{}» não terminou de abrir. O último comando pode ter travado a \
        página.",
        "Last time, “{}” never finished opening. Its last command may have frozen the page.";
    without_last: "Abrir sem o último comando", "Open without the last command";
    open_whole: "Tentar abrir tudo", "Try to open all of it";
    imported: "{} era uma página de curso, e virou lição: confira antes de publicar.",
        "{} was a page of a course and became a lesson: look through it before you publish it.";
    no_steps: "{} parece uma página de curso, mas nenhum comando dela virou passo.",
        "{} looks like a page of a course, but none of its commands became a step.";
    imported_left: "Ficou de fora:", "Left out:";
    see_text: "Ver o texto", "See the text";
    works_kept: "Lições guardadas neste navegador: {}. Elas estão na lista de lições.",
        "Lessons kept in this browser: {}. They are in the list of lessons.";
    works_lost: "Sem espaço no navegador para: {}. Guarde o arquivo.",
        "No room in the browser for: {}. Keep the file.";
    works_beside: "Estas lições já tinham trabalho aqui, que ficou como estava. Abra a versão do \
        arquivo:",
        "These lessons already had work here, which is unchanged. Open the file's version:";
    link: "O link do seu laboratório:", "The link to your lab:";
    link_long: "Ele tem {} caracteres: alguns aplicativos cortam links assim. O arquivo é mais \
        seguro.",
        "It has {} characters: some apps cut such links. The file is safer.";
    link_too_long: "Este trabalho é grande demais para um link. Baixe o arquivo e envie: ele abre \
        pela lista de lições desta página.",
        "This work is too large for a link. Download the file and send it: it opens from this \
         page's list of lessons.";
    copy: "Copiar", "Copy";
    bad_work: "Este link ou arquivo está incompleto: parte dele se perdeu ao copiar. Peça de novo \
        a quem mandou.",
        "This link or file is incomplete: part of it was lost in copying. Ask for it once more.";
    newer_work: "Este trabalho foi feito em um Enxame mais novo do que esta página. Recarregue a \
        página com internet e abra o trabalho de novo.",
        "This work was made with a newer Enxame than this page. Reload the page with a connection \
            and open the work again.";
    unknown_lesson: "Esta página não tem a lição {}. Se for de outro curso, abra o arquivo dela \
        pela lista de lições.",
        "This page has no lesson {}. If it belongs to another course, open its file from the list \
         of lessons.";
    new_edition: "Esta lição foi reescrita depois que você começou. O seu trabalho continua no \
        texto em que foi feito.",
        "This lesson was rewritten after you began. Your work continues with the earlier text.";
    begin_new_edition: "Começar a lição nova", "Begin the new lesson";
    other_end: "Este trabalho foi feito em outra versão do Enxame. Nesta ele termina um pouco \
        diferente.",
        "This work was made with another version of Enxame. In this one it ends a little \
            differently.";
    ask_lesson: "Abrir a lição de {}?", "Open the lesson from {}?";
    open: "Abrir", "Open";
    lesson_elsewhere: "A lição em {} não pôde ser lida ({}). Alguns sites não deixam: baixe o \
        arquivo e abra-o pela lista de lições.",
        "The lesson at {} could not be read ({}). Some sites do not allow it: download the file \
         and open it from the list of lessons.";
    other_side: "Pôr do outro lado da rede", "Put on the other side of the network";
    one_network: "Juntar a rede de novo", "One network again";
    slow_motion: "Mensagens em câmera lenta", "Messages in slow motion";
    no_flight: "Esperando a próxima mensagem…", "Waiting for the next message…";
    says_commit: "até onde o registro está confirmado", "how far the log is committed";
    says_append: "entradas novas do registro: {}", "new entries of the log: {}";
    says_appended: "gravado no registro", "written to the log";
    says_gap: "faltam entradas antes dessas", "entries before these are missing";
    says_heartbeat: "sigo no ar (líder)", "I am alive (leader)";
    says_heard: "ouvido", "heard";
    says_ask: "peço seu voto para o termo {}", "I ask for your vote in term {}";
    says_vote: "meu voto é seu no termo {}", "my vote in term {} is yours";
    says_no_vote: "não voto em você no termo {}", "I do not vote for you in term {}";
    says_snapshot: "cópia inteira do estado do swarm", "a whole copy of the swarm's state";
    says_campaign: "candidate-se já", "stand for election now";
    split_note: "Para dividir a rede, arraste uma linha entre as máquinas no mapa.",
        "To split the network, drag a line between the machines on the map.";
    sizes: "Tamanho dos painéis", "Sizes of the panes";
    resize_lesson: "Largura da lição", "Width of the lesson";
    resize_terminals: "Altura dos terminais", "Height of the terminals";
    own_shape: "Ou do seu jeito, até 50:", "Or your own, up to 50:";
    managers: "gerentes", "managers";
    workers: "trabalhadores", "workers";
    create: "Criar", "Create";
    write: "Escrever uma lição", "Write a lesson";
    writing: "Lição que está sendo escrita", "Lesson being written";
    close_writer: "Fechar o editor (o texto fica guardado)", "Close the editor (the text is kept)";
    as_text: "Texto", "Text";
    as_lesson: "Lição", "Lesson";
    try_lesson: "Abrir no laboratório", "Open in the lab";
    try_title: "Começa a lição ao lado, como um aluno a vê (Ctrl+Enter)",
        "Starts the lesson beside, as a learner sees it (Ctrl+Enter)";
    prove: "Provar", "Prove";
    prove_title: "Executa as soluções e os caminhos errados de cada passo (Ctrl+S)",
        "Runs each step's solutions and wrong attempts (Ctrl+S)";
    save_lesson: "Baixar .md", "Download .md";
    lesson_text: "Texto da lição", "The lesson's text";
    begin_from: "Trocar o texto por:", "Replace the text with:";
    from_work: "o que fiz no laboratório", "what I did in the lab";
    from_lesson: "a lição aberta", "the open lesson";
    from_model: "um modelo", "a template";
    proving: "Provando o passo {} de {}…", "Proving step {} of {}…";
    proven: "Provada: cada passo passa com a solução e não passa sem ela.",
        "Proven: each step passes by its solution, and not without it.";
    no_errors: "Sem erros de escrita. Falta provar.", "No mistakes in the text. Not proven yet.";
    one_error: "Um erro:", "One error:";
    errors: "{} erros:", "{} errors:";
    draft_lost: "O navegador não tem espaço para guardar este texto: baixe o arquivo.",
        "The browser has no room to keep this text: download the file.";
    outside: "Abrir no laboratório", "Open in the lab";
    outside_title: "Abre este cluster em uma aba própria, onde ele fica guardado",
        "Opens this cluster in a tab of its own, where it is kept";
    mend_here: "Corrigir aqui", "Mend it here";
    close_port: "Fechar a porta {}", "Close port {}";
    open_port: "Abrir a porta {}", "Open port {}";
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn all_languages_have_the_same_holes_and_no_empty_text() {
        for texts in [Words::TEXTS, More::TEXTS, files::FileWords::TEXTS].concat() {
            let holes = |text: &str| text.matches("{}").count();
            assert!(
                texts.iter().all(|text| !text.is_empty() && holes(text) == holes(texts[0])),
                "{texts:?}"
            );
        }
    }

    #[test]
    fn holes_are_filled_in_order() {
        assert_eq!(fill("{} de {}", &["1", "3"]), "1 de 3");
        assert_eq!(fill("{} e {}", &["um"]), "um e ");
    }
}
