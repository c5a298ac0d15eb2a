//! The real-time executor for browsers, which runs tasks on the JavaScript event loop.
//!
//! Each due task is triggered by a message on a `MessageChannel`, because browsers throttle nested timers. One timer
//! waits for the earliest deadline. The *worker* is the caller's closure that runs a task, not a web worker.

use super::OUTCOMES_KEPT;
use crate::executor::{
    EventExecutor, MICROS_PER_MILLI, NEVER, Outcome, OutcomeOf, Phase, Rejected, TaskId, TaskQueue, Work,
};
use gloo_events::EventListener;
use gloo_timers::callback::Timeout;
use std::cell::{Cell, RefCell};
use std::rc::Rc;
use wasm_bindgen::JsValue;
use web_sys::{MessageChannel, MessagePort};

/// Browsers store a timer's delay in 31 bits. Longer delays are capped, so the timer fires early and is set again.
const DELAY_MS_MAX: u64 = 1 << 30;

type Worker<T> = dyn FnMut(T) -> Result<<T as Work>::Value, <T as Work>::Error>;

struct Shared<T: Work> {
    tasks: RefCell<TaskQueue<T>>,
    worker: RefCell<Option<Box<Worker<T>>>>,
    /// Each message posted to this port runs one task.
    sender: MessagePort,
    /// Whether a message has been posted and not yet received.
    is_message_pending: Cell<bool>,
    /// The earliest deadline in microseconds, and its timer.
    timer: RefCell<Option<(u64, Timeout)>>,
    /// The handler of the messages that `sender` posts.
    listener: RefCell<Option<EventListener>>,
    /// The browser's clock at the executor's creation, in milliseconds.
    start_ms: f64,
}

/// An executor that runs in real time. Clones are handles to the same executor.
pub struct DefaultEventExecutor<T: Work> {
    shared: Rc<Shared<T>>,
}

impl<T: Work> Clone for DefaultEventExecutor<T> {
    fn clone(&self) -> Self {
        Self { shared: Rc::clone(&self.shared) }
    }
}

/// Reads the monotonic clock of the page or web worker, in milliseconds.
fn clock_ms() -> f64 {
    let performance = js_sys::Reflect::get(&js_sys::global(), &JsValue::from_str("performance"));
    let performance: Result<web_sys::Performance, _> = performance.map(Into::into);
    performance.map_or(0.0, |performance| performance.now())
}

impl<T: Work + 'static> DefaultEventExecutor<T> {
    /// Creates an executor that holds at most `capacity` pending tasks. No task runs until [`serve`](Self::serve) is
    /// called.
    ///
    /// # Panics
    /// If the browser has no message channels. Every browser that runs WebAssembly has them.
    #[must_use]
    pub fn new(capacity: usize) -> Self {
        let channel = MessageChannel::new().expect("browsers have message channels");
        let shared = Rc::new(Shared {
            tasks: RefCell::new(TaskQueue::new(capacity, OUTCOMES_KEPT, false)),
            worker: RefCell::new(None),
            sender: channel.port1(),
            is_message_pending: Cell::new(false),
            timer: RefCell::new(None),
            listener: RefCell::new(None),
            start_ms: clock_ms(),
        });
        let weak = Rc::downgrade(&shared);
        let port = channel.port2();
        let listener = EventListener::new(&port, "message", move |_| {
            if let Some(shared) = weak.upgrade() {
                shared.is_message_pending.set(false);
                shared.run_one();
                shared.wake();
            }
        });
        port.start();
        *shared.listener.borrow_mut() = Some(listener);
        Self { shared }
    }

    /// Starts passing the tasks to `worker`, one at a time.
    pub fn serve(&self, worker: impl FnMut(T) -> Result<T::Value, T::Error> + 'static) {
        *self.shared.worker.borrow_mut() = Some(Box::new(worker));
        self.shared.wake();
    }
}

impl<T: Work + 'static> Shared<T> {
    fn now_us(&self) -> u64 {
        #[expect(
            clippy::cast_possible_truncation,
            clippy::cast_sign_loss,
            reason = "a page lives for days, not centuries"
        )]
        let now_us = ((clock_ms() - self.start_ms).max(0.0) * 1_000.0) as u64;
        now_us
    }

    fn run_one(&self) {
        let dequeued = self.tasks.borrow_mut().take_due(self.now_us());
        let Some(dequeued) = dequeued else { return };
        let Some(task) = dequeued.task else { return };
        // Move the worker out of its `RefCell` while it runs, because the task may call back into the executor.
        let worker = self.worker.borrow_mut().take();
        let Some(mut worker) = worker else { return };
        let outcome = worker(task).map_or_else(Outcome::Error, Outcome::Value);
        let mut worker_slot = self.worker.borrow_mut();
        // If the task called `serve`, keep the worker that it installed.
        if worker_slot.is_none() {
            *worker_slot = Some(worker);
        }
        drop(worker_slot);
        self.tasks.borrow_mut().complete(dequeued.number, outcome);
        self.release_if_finished();
    }

    /// Drops the worker once the executor has finished. The worker may hold a clone of the executor, which would be a
    /// reference cycle.
    fn release_if_finished(&self) {
        if self.tasks.borrow().phase() == Phase::Finished {
            let worker = self.worker.borrow_mut().take();
            let listener = self.listener.borrow_mut().take();
            drop((worker, listener));
        }
    }

    /// Arranges for the next task to run: posts a message if it is due, and otherwise sets the timer.
    fn wake(self: &Rc<Self>) {
        if self.worker.borrow().is_none() {
            return;
        }
        let due_us = self.tasks.borrow().next_due_us();
        let now_us = self.now_us();
        if due_us <= now_us {
            if !self.is_message_pending.replace(true) {
                let _ = self.sender.post_message(&JsValue::NULL);
            }
            return;
        }
        if due_us == NEVER {
            self.timer.borrow_mut().take();
            return;
        }
        if self.timer.borrow().as_ref().is_some_and(|&(at_us, _)| at_us == due_us) {
            return;
        }
        // Round up, because a timer that fires early would have to be set again.
        let delay_ms = (due_us - now_us).div_ceil(MICROS_PER_MILLI).min(DELAY_MS_MAX);
        let weak = Rc::downgrade(self);
        let timeout = Timeout::new(u32::try_from(delay_ms).unwrap_or(u32::MAX), move || {
            if let Some(shared) = weak.upgrade() {
                // Clear `timer`, so that `wake` can set a new one. The expired timer owns this running closure, so the
                // timer is dropped only at the end.
                let expired = shared.timer.borrow_mut().take();
                shared.wake();
                drop(expired);
            }
        });
        *self.timer.borrow_mut() = Some((due_us, timeout));
    }
}

impl<T: Work + 'static> EventExecutor<T> for DefaultEventExecutor<T> {
    fn now_us(&self) -> u64 {
        self.shared.now_us()
    }

    fn submit(&mut self, task: T) -> Result<TaskId, Rejected> {
        self.schedule(task, 0)
    }

    fn schedule(&mut self, task: T, delay_us: u64) -> Result<TaskId, Rejected> {
        let now_us = self.shared.now_us();
        let id = self.shared.tasks.borrow_mut().add(task, now_us, now_us.saturating_add(delay_us))?;
        self.shared.wake();
        Ok(id)
    }

    fn cancel(&mut self, id: TaskId) -> bool {
        let was_pending = self.shared.tasks.borrow_mut().cancel(id);
        self.shared.wake();
        was_pending
    }

    fn outcome(&self, id: TaskId) -> OutcomeOf<T> {
        self.shared.tasks.borrow().outcome(id)
    }

    fn shutdown(&mut self) {
        let now_us = self.shared.now_us();
        self.shared.tasks.borrow_mut().shutdown(now_us);
        self.shared.release_if_finished();
        self.shared.wake();
    }

    fn phase(&self) -> Phase {
        self.shared.tasks.borrow().phase()
    }

    fn pending(&self) -> usize {
        self.shared.tasks.borrow().pending()
    }
}
