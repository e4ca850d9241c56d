// The types of the API's responses. `./run lint` generates the module "openapi" from
// docs/openapi.yaml. This file names parts of them, and adds what that document leaves open.
import type * as Api from "openapi";

export * from "openapi";

type With<Type, Key extends keyof Type> = Type & Required<Pick<Type, Key>>;

export type Summary = Api.IncidentSummary;
export type IncidentList = Api.IncidentPage;
export type IncidentPage = Api.Page;
export type StatusPage = NonNullable<Api.StatusOverview["page"]>;
export type ListedTask = Api.OpenTask;
export type TaskPage = Api.OpenTaskPage;
export type Spread = Api.Durations;
export type Week = Api.Insights["weeks"][number];
export type StoredSection = Api.Section;
export type Plan = Api.Applied;
export type ProviderForm = Api.ProviderSettings;
export type Token = Api.Tokens["admins"][number];
export type OwnAlerts = Required<Pick<Api.Alerts, "alerts" | "total">>;
export type Row = Api.ModelResult["rows"][number];
export type Selftest = Api.Selftest;
export type SignIn = Api.SignedIn;
export type Override = Api.Schedule["overrides"][number];
export type Policy = Api.Policies["policies"][number];
export type Heartbeat = Api.Heartbeats["heartbeats"][number];
export type OnCallWarning = Api.OnCallWarnings["warnings"][number];
export type Owned = Api.OwnedEntries[number];
export type Member = Api.Directory["people"][number];
export type Team = Api.Directory["teams"][number];
export type ServiceStatus = Api.Service & { test: Required<Api.TestAlert> | null };
export type Monitor = Api.Monitors["monitors"][number];
export type ContactStatus = NonNullable<Api.ContactStatus>;
export type Silence = NonNullable<Api.Alert["silence"]>;
export type WholeAlert = With<Api.Alert, "source" | "labels" | "annotations" | "links">;
export type Swap = NonNullable<Api.Schedule["swaps"]>[number];
export type UnreadableBody = NonNullable<Api.Service["unreadable"]>;
export type CurrentShift = { person?: string | null; people?: string[] };

export type Model = Api.Model & {
  progress?: { done: number; total: number };
  definition?: { description?: string; group_by?: string | string[] };
};
export type ModelResult = Api.ModelResult & Model;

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

export type Cluster = {
  status: Status;
  findings: Api.Finding[];
  peers?: Api.PeerHealth[];
  peer_findings?: Api.Finding[];
};
