//! The worker in which the simulator runs. `web/boot.js` starts it, before this program is there.

use crate::action::Action;
use crate::state::Simulator;
use wasm_bindgen::prelude::*;
use yew::Callback;

#[wasm_bindgen]
extern "C" {
    #[wasm_bindgen(js_namespace = simulator, js_name = listen)]
    fn listen_to(answer: JsValue, status: JsValue);

    /// Gives the simulator an order.
    #[wasm_bindgen(js_namespace = simulator)]
    pub(crate) fn send(order: Vec<u8>);

    /// Ends the worker, whatever it is doing, and starts another one.
    #[wasm_bindgen(js_namespace = simulator)]
    pub(crate) fn restart();
}

/// Passes on all that the worker says, for as long as the page lives.
pub(crate) fn listen(dispatch: &Callback<Action>) {
    let (answered, changed) = (dispatch.reform(Action::Heard), dispatch.reform(Action::Simulator));
    let answer = Closure::<dyn Fn(Vec<u8>)>::new(move |bytes| answered.emit(bytes));
    let status = Closure::<dyn Fn(String, String)>::new(move |status: String, detail: String| {
        changed.emit(match status.as_str() {
            "here" => Simulator::Here,
            "coming" => Simulator::Coming(detail.parse().unwrap_or(0)),
            "waiting" => Simulator::Waiting,
            "gone" => Simulator::Gone,
            _ => Simulator::Failed(detail),
        });
    });
    listen_to(answer.into_js_value(), status.into_js_value());
}
