// The parts of the API's responses that the console reads. docs/openapi.yaml has the rest.

export type Person = { id: string; name: string };
export type Severity = { name: string; label: string };
export type User = Person & { role: "operator" | "reader" | "responder"; guest: boolean };

export type Session = {
  user: User;
  peer: { name: string; peers: number; reachable: number; read_only: boolean };
  slack?: { enabled?: boolean; unreachable: boolean; waiting: string[] }; // An older peer has none.
};

export type SignInMethods = {
  oidc: string | null;
  email: boolean;
  sms: boolean;
  push: boolean;
  slack?: boolean;
};

export type Settings = {
  statuses: { name: string; finished: boolean }[];
  severities: Severity[];
  phases: string[];
  playbooks: string[];
};

export type Summary = {
  id: string;
  title: string;
  state: "open" | "resolved" | "undeclared";
  phase: string | null;
  severity: Severity | null;
  lead: Person | null;
  private: boolean;
  channel: { id: string; name: string | null } | null;
  started_at: string;
  resolved_at: string | null;
  updated_at: string;
  open_tasks: number;
  total_tasks: number;
  conflict_count: number;
  // An older peer has neither these nor the further times of an Incident.
  mark?: "drill" | "false_alarm" | "duplicate" | null;
  duplicate_of?: string | null;
  paging?: Person[];
  paging_since?: string | null;
  matches?: { in: string; label: string; text: string }[];
};

export type IncidentList = {
  incidents: Summary[];
  next: string | null;
  partial: boolean;
  version: string;
};

export type StatusPage = {
  title: string;
  url: string;
  indicator: string;
  description: string;
  components: { id: string; name: string; status: string }[];
  copy: { verified_at: string | null; error: string | null } | null;
};

export type PublicIncident = {
  id: string;
  url: string;
  title: string;
  status: string;
  components: Record<string, string>;
  scheduled_for: string | null;
  scheduled_until: string | null;
  source: string | null;
  source_resolved: boolean;
  stale: boolean;
  may_publish: boolean;
  updates: { id: string; status: string; body: string; at: string; by: Person }[];
};

export type PublicIncidents = { incidents: PublicIncident[]; may_publish: boolean };

export type Task = {
  id: string;
  number: string;
  text: string;
  status: string;
  finished: boolean;
  removed: boolean;
  assignees: Person[];
  due?: string | null;
  versions: { text: string; status: string };
};

export type ListedTask = Pick<Task, "id" | "number" | "text" | "status" | "assignees" | "due"> & {
  created_at: string;
  incident: Summary;
};

export type TaskPage = {
  tasks: ListedTask[];
  total: number;
  next: string | null;
  partial: boolean;
  version: string;
};

export type PostmortemSection = {
  text: string;
  version: string;
  texts: { text: string; html: string; by: Person; at: string }[];
};
export type Postmortem = { state: string; sections: Record<string, PostmortemSection> };

export type Spread = {
  incidents: number;
  median_seconds: number | null;
  p90_seconds: number | null;
};
export type Week = { since: string; until: string; severities: Record<string, number> };

export type Insights = {
  since: string;
  partial: boolean;
  weeks: Week[];
  time_to_acknowledge: Spread;
  time_to_resolve: Spread;
  alerts: { name: string; firings: number; incidents: number }[];
  pages: { person: Person; pages: number; at_night: number }[];
  follow_ups: { open: number; overdue: number };
};

export type StoredSection = {
  value: Record<string, any> | null;
  version: string;
  conflicts: { key: string; set_by: string; value: unknown }[];
};

export type Plan = {
  warnings: string[];
  shared_with?: string[];
  effects?: { kind: string; silences: boolean; message: string }[];
  more_effects?: number;
};

export type ProviderForm = { settings: Record<string, any>; secrets: string[] };

export type Provider = {
  name: string;
  channels: string[];
  cluster: ProviderForm | null;
  file: ProviderForm | null;
};

export type Token = {
  name: string;
  role: string;
  state: string;
  granted_by: string;
  service?: string;
};

export type Conflict = {
  field: string;
  label: string;
  task: string | null;
  version: string;
  values: { choice: string; text: string; by: Person; at: string; shown: boolean }[];
};

export type IncidentPage = {
  id: string;
  state: "escalating" | "unanswered" | "held" | "acknowledged" | "stopped";
  policy: string | null;
  started_at: string;
  people: Person[];
  started_by: Person | null;
  acknowledgements: { by: Person; at: string }[];
  answer?: { kind: string; by: Person; at: string; until: string | null } | null;
};

export type Silence = { reason: string; by: Person | null; until: string | null };

export type Alert = {
  id: string;
  title: string;
  state: "firing" | "resolved" | "closed";
  attention: "escalating" | "acknowledged" | "muted" | "unattended" | null;
  attention_by: Person | null;
  attention_until: string | null;
  silence?: Silence | null; // An older peer has none.
  incident: string | null;
  service: string | null;
  urgent: boolean;
  paged?: Person[]; // An older peer has none.
  would_page?: { at: string; people: Person[] }[]; // If its service is on trial.
  teams?: string[];
  severity: string | null;
  started_at: string;
  reported_at: string;
  resolved_at: string | null;
};

export type OwnAlerts = { alerts: Alert[]; total: number };

export type WholeAlert = Alert & {
  source: string;
  labels: Record<string, string>;
  annotations: Record<string, string>;
  links: { label: string; url: string }[];
  next?: { people: Person[]; at: string } | null;
};

export type Incident = Summary & {
  pages?: IncidentPage[]; // An older peer has none.
  firing_alerts?: number;
  unattended_alerts?: number;
  version: string;
  declared_at?: string | null;
  detected_at?: string | null;
  call_url?: string | null;
  declared_by: Person | null;
  roles: { name: string; person: Person }[];
  latest_update: { text: string; by: Person; at: string } | null;
  participants: Person[];
  channel_error: string | null;
  versions: { title: string; severity: string; lead: string; phase: string };
  tasks: Task[];
  postmortem?: { state: string; conflicts: string[] };
  conflicts: Conflict[];
};

export type TimelineEntry = {
  id?: string;
  key_event?: boolean;
  at: string;
  text: string;
  type: string;
  actor: Person | null;
  note?: { id: string; text: string };
};
export type Result = { incident: Incident; remarks: string[] };

export type Model = {
  name: string;
  state: "live" | "back_filling" | "catching_up" | "invalid";
  built_in: boolean;
  progress?: { done: number; total: number };
  error?: string;
  definition?: { description?: string; group_by?: string | string[] };
};

export type Row = Record<string, string | number | null>;
export type ModelResult = Model & { columns: string[]; rows: Row[]; truncated: boolean };

export type PeerStatus = {
  name: string;
  address: string;
  state: string;
  member_state?: string;
  member: string;
  member_for_s: number;
  catching_up: boolean;
  lag?: number;
  lag_seconds?: number;
  trouble?: string;
  software?: string;
};

export type Backlog = {
  waiting: number;
  why_not?: string;
  missing_scopes?: string[];
  refused?: Record<string, string>;
};

export type Status = {
  name: string;
  software: string;
  ready: boolean;
  member_state?: string;
  documents: number;
  peers: PeerStatus[];
  boards: Backlog;
  backlogs?: Record<string, Backlog>;
  system?: { store_bytes: number; disk_free_bytes: number };
};

export type Finding = { name: string; what: string; todo: string; wrong: boolean };
export type Cluster = { status: Status; findings: Finding[] };

export type Webhook = {
  name: string;
  host: string;
  events: string[];
  waiting: number;
  last_success_at: string | null;
  last_failure: { at: string; error: string; attempts: number } | null;
  given_up: number;
};

export type SignIn = {
  subject: string;
  user: User;
  sessions: number;
  signed_in_at: string;
  expires_at: string;
};

export type Names = Record<string, string | undefined>;
export type Duty = { person: string | null; people?: string[] }; // An older peer has no `people`.
export type Shift = Duty & { start: string; end: string };
export type Override = Shift & { id: string | null; replaces: string | null; adds?: boolean };
export type Swap = { id: string; person: string; start: string; end: string; taken_by: string | null };

export type Schedule = {
  name: string;
  zone: string;
  on_call: Duty & { until: string | null };
  shifts: Shift[];
  overrides: Override[];
  swaps?: Swap[];
  people: string[];
  names: Names;
  may_override: boolean;
};

export type Policy = {
  name: string;
  steps: {
    people: string[];
    schedules: string[];
    next?: string[];
    wait: string;
    take_turns?: boolean;
  }[];
  repeat: number;
  ack_timeout: string | null;
  delay?: string;
};

export type MaintenanceWindow = {
  id: string;
  start: string;
  end: string;
  active: boolean;
  scope: string;
  comment: string;
  by: Person;
};
export type MaintenanceWindows = { windows: MaintenanceWindow[]; may_change: boolean };

export type Heartbeat = {
  name: string;
  state: "new" | "ok" | "missing";
  every: string;
  last_at: string | null;
};

export type OnCallWarning = { code: string; message: string; remedy: string; urgent: boolean };
/** Has `after`, one channel's name with its address, and perhaps `urgent_only`. */
export type Contact = Record<string, string | boolean | null>;
export type ContactStatus = {
  state: "accepted" | "delivered" | "unanswered" | "failed";
  sent_at: string;
  error: string | null;
};
export type TestResults = { results: Contact[]; sent_at?: string };
export type Contacts = {
  person: string;
  contacts: Contact[];
  statuses?: (ContactStatus | null)[]; // An older peer has none.
  channels: string[];
  ntfy_server?: string | null;
  urgent_only_by_default?: string[]; // An older peer has none.
};

export type Pair = {
  name: string;
  picture: string;
  picture_state: string;
  picture_error: string;
  warning?: string;
};

export type PersonaUser = {
  team: string;
  user: string;
  name: string;
  state: string;
  emoji: string;
  queue: string;
  error: string;
  pairs: Record<string, Pair>;
};

export type Owned = { name: string; title?: string; team: string | null };

export type Member = Person & {
  entry: string;
  zone: string | null;
  listed: boolean;
  operator: boolean;
  deactivated: boolean;
  channels: string[];
  email?: string | null;
};

export type Team = { name: string; title: string; members: string[]; managers: string[] };

export type Directory = {
  people: Member[];
  teams: Team[];
  schedules: (Owned & Duty & { until: string | null; next: string | null })[];
  policies: Owned[];
  services: (Owned & { policy: string })[];
  fallback: string | null;
  rooms: string[];
  channels: string[];
};

export type SchedulePreview = Pick<Schedule, "shifts" | "names" | "on_call"> & {
  on_call_before: Schedule["on_call"] | null;
};

export type PolicyPreview = {
  steps: { after_seconds: number; people: (Person & { by: string[] })[] }[];
  round_seconds: number;
  fallback: string | null;
};

export type ServiceStatus = {
  name: string;
  title?: string;
  trial?: boolean;
  policy: string;
  url: string;
  may_test: boolean;
  latest_delivery: { at: string; token: string; error: string | null } | null;
  test: { at: string; alert: string } | null;
  unreadable?: UnreadableBody;
};

export type UnreadableBody = { at: string; error: string; body: string };

export type TriedMapping = {
  status: string;
  title: string;
  key: string;
  severity: string;
  labels: Record<string, string>;
  recognized: boolean;
  mapping: object;
};

export type Monitor = {
  name: string;
  title: string;
  hint: string;
  path: string;
  snippet: string;
  routing_key: boolean;
};
