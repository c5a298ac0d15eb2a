//! The *Disks* panel. For one node or for all, the user sets how long syncs, applies and snapshots take, stalls the
//! disk, or causes data loss by a power failure, an old backup or a damaged entry.

use crate::app::common::model::fields::check_command;
use crate::app::common::ui::button::Button;
use crate::app::common::ui::controls::{nothing, segmented_control};
use crate::app::common::ui::form::use_form;
use crate::app::common::ui::number_field::Number;
use crate::app::common::ui::number_form::{Field, NumberForm};
use crate::app::common::ui::select::Select;
use crate::app::panels::disks::model::{DiskOperation, damageable_offsets};
use crate::app::panels::network::ui::schedule::schedule_section;
use crate::app::stage::run::model::effect::Effect;
use crate::app::stage::run::ui::{PanelContext, close_panel_button};
use crate::label;
use crate::lesson::challenge::Tool;
use crate::raft::ReplicaId;
use crate::report::wording::{self, language};
use crate::session::Session;
use crate::sim::{Command, Durations, SyncMode};
use crate::text::capital;
use std::rc::Rc;
use yew::prelude::*;

const SECOND_US: u32 = 1_000_000;
/// Stands for any node when a duration is checked.
const ANY_NODE: ReplicaId = ReplicaId(0);

#[derive(PartialEq, Properties)]
struct DurationsProps {
    durations: Durations,
    send: Callback<DiskOperation>,
}

#[component]
fn DurationsForm(DurationsProps { durations, send }: &DurationsProps) -> Html {
    // The field is named after the disk's current mode, so that it is reset when that mode changes.
    let (is_blocking, on_mode) =
        use_form().field(&format!("{:?}", durations.sync_mode), durations.sync_mode == SyncMode::Blocking);
    let field = |name, label_id, initial_us| Field {
        name,
        label: label!(label_id),
        unit: "ms",
        initial: initial_us,
        scale: 1_000,
    };
    let fields: Rc<[Field]> = Rc::new([
        field("sync_us", "disks-sync-time", durations.sync_us),
        field("apply_us", "disks-apply-time", durations.apply_us),
        field("snapshot_us", "disks-snapshot-time", durations.snapshot_us),
    ]);
    let sync_mode = if is_blocking { SyncMode::Blocking } else { SyncMode::Background };
    let to_durations = move |values_us: &[u32]| Durations::new(values_us[0], values_us[1], values_us[2], sync_mode);
    let check = move |values_us: Rc<[u32]>| {
        check_command(&Command::SetDurations { replica: ANY_NODE, durations: to_durations(&values_us) })
    };
    let on_set =
        send.reform(move |(_, values_us): (usize, Rc<[u32]>)| DiskOperation::SetDurations(to_durations(&values_us)));
    let modes = [("disks-blocking", SyncMode::Blocking), ("disks-background", SyncMode::Background)];
    let options = modes.map(|(label_id, mode)| (label!(label_id), mode == sync_mode, mode));
    let on_select = on_mode.reform(|mode| mode == SyncMode::Blocking);
    html! {
        <>
            { segmented_control(label!("disks-sync-mode"), options, &on_select) }
            <NumberForm {fields} {check} buttons={Rc::from([label!("disks-set-durations")])} {on_set} />
        </>
    }
}

#[derive(PartialEq, Properties)]
struct DamageProps {
    /// The name and the offset of each entry, from the last one backwards.
    entry_options: Vec<(String, u32)>,
    send: Callback<DiskOperation>,
}

#[component]
fn DamageForm(DamageProps { entry_options, send }: &DamageProps) -> Html {
    // No entry has the initial offset, so the last entry is selected until the user chooses one.
    let (chosen_offset, on_choose) = use_form().field("damaged", u32::MAX);
    let selected_index = entry_options.iter().position(|&(_, offset)| offset == chosen_offset).unwrap_or(0);
    let Some(&(_, offset)) = entry_options.get(selected_index) else { return nothing() };
    let (names, offsets): (Vec<String>, Vec<u32>) = entry_options.iter().cloned().unzip();
    let on_change = on_choose.reform(move |index: usize| offsets[index]);
    html! {
        <p class="buttons">
            <Select
                options={Rc::from(names)}
                selected={selected_index}
                {on_change}
                label={label!("disks-damaged-entry")}
            />
            <Button onclick={send.reform(move |_| DiskOperation::Damage(offset))}>{ label!("disks-damage") }</Button>
        </p>
    }
}

fn node_select(session: &Session, selected_node: Option<ReplicaId>, on_effect: &Callback<Effect>) -> Html {
    let names = session.sim().ids().map(|id| capital(&wording::node(session, id)));
    let options: Rc<[String]> = [label!("disks-all-nodes")].into_iter().chain(names).collect();
    // Option 0 is *All nodes*, and option 1 is the node with id 0.
    let on_change = on_effect
        .reform(|index: usize| Effect::ShowDisk(index.checked_sub(1).and_then(|id| id.try_into().ok()).map(ReplicaId)));
    html! {
        <p class="buttons">
            <Select
                {options}
                selected={selected_node.map_or(0, |id| id.index() + 1)}
                {on_change}
                label={label!("disks-node")}
            />
        </p>
    }
}

pub fn panel(
    &PanelContext { run, session, on_effect, .. }: &PanelContext<'_>,
    on_disk: &Callback<(Option<ReplicaId>, DiskOperation)>,
) -> Html {
    let (sim, now_us) = (session.sim(), session.playhead_us());
    let selected_node = run.view_state.disk_node.filter(|id| id.0 < sim.replicas());
    let node_states: Vec<_> = sim
        .ids()
        .filter(|&id| selected_node.is_none_or(|selected_node| selected_node == id))
        .map(|id| sim.node_work(id, now_us))
        .collect();
    // With all nodes selected, the fields show the settings of the first one.
    let disk_settings = node_states[0].disk;
    // A challenge shows only the controls that it allows, and never one that causes a fault.
    let allows = |tool| run.allows_any(&[tool]);
    let allows_faults = run.challenge_attempt().is_none();
    let send = on_disk.reform(move |operation| (selected_node, operation));
    let terminology = wording::words(session);
    let entry_option = |offset| {
        Some((format!("{} {}", capital(terminology.entry), terminology.number(offset)), u32::try_from(offset).ok()?))
    };
    let entry_options: Vec<_> = selected_node
        .map(|id| damageable_offsets(sim, id, now_us))
        .unwrap_or_default()
        .rev()
        .filter_map(entry_option)
        .collect();
    html! {
        <section aria-label={label!("disks")}>
            { close_panel_button(on_effect) }
            <h1 class="headline" tabindex="-1">{ label!("disks") }</h1>
            { node_select(session, selected_node, on_effect) }
            <div>
                // The key resets the fields when the node or its disk settings change.
                <div key={format!("{selected_node:?} {disk_settings:?}")}>
                    if node_states.iter().any(|node_state| node_state.disk != disk_settings) {
                        <p class="note">{ label!("disks-differ") }</p>
                    }
                    if allows(Tool::Durations) {
                        <h2>{ label!("disks-durations") }</h2>
                        <DurationsForm durations={disk_settings.durations} send={send.clone()} />
                    }
                    if allows_faults {
                        <Number
                            label={label!("disks-stall")}
                            unit="s"
                            initial={5 * SECOND_US}
                            scale={SECOND_US}
                            check={|duration_us| check_command(&Command::StallDisk { replica: ANY_NODE, duration_us })}
                            on_set={send.reform(DiskOperation::Stall)}
                        />
                        if node_states.iter().any(|node_state| node_state.stalled_until_us.is_some()) {
                            <p class="buttons">
                                <Button onclick={send.reform(|_| DiskOperation::Stall(0))}>
                                    { label!("disks-end-stall") }
                                </Button>
                            </p>
                        }
                        <h2>
                            { label!("disks-data-loss") }
                        </h2>
                        <p class="note">{ label!("disks-outside-assumptions") }</p>
                    }
                    if allows(Tool::SyncInterval) {
                        <Number
                            label={label!("disks-sync-interval")}
                            unit="s"
                            initial={disk_settings.sync_interval_us}
                            scale={SECOND_US}
                            check={|interval_us| check_command(&Command::SetSyncInterval { replica: ANY_NODE, interval_us })}
                            on_set={send.reform(DiskOperation::SetSyncInterval)}
                        />
                    }
                </div>
            </div>
            if allows(Tool::Backup) {
                <p class="buttons">
                    if allows_faults {
                        <Button onclick={send.reform(|_| DiskOperation::FailPower)}>
                            { label!("disks-power-failure") }
                        </Button>
                    }
                    <Button
                        onclick={send.reform(|_| DiskOperation::BackUp)}
                    >
                        { label!("disks-back-up") }
                    </Button>
                    if allows_faults {
                        <Button
                            disabled={node_states.iter().any(|node_state| node_state.backup_us.is_none())}
                            onclick={send.reform(|_| DiskOperation::Restore)}
                        >
                            { label!("disks-restore") }
                        </Button>
                    }
                </p>
            }
            if let Some(at_us) = node_states[0].backup_us.filter(|_| selected_node.is_some()) {
                <p class="note">{ label!("disks-backup-time", time = language().time(at_us)) }</p>
            }
            if allows_faults {
                <DamageForm {entry_options} send={send.clone()} />
                { schedule_section(run, session, on_effect) }
            }
        </section>
    }
}
