// The response of GET state (state.cc), and the parts of Block Kit that the page draws.

import type { Summary } from "../../console/api/types.js";

export interface Text {
  type: "plain_text" | "mrkdwn";
  text: string;
}

export interface Option {
  text: Text;
  value: string;
}

export interface BlockElement {
  type: string;
  action_id?: string;
  text?: Text;
  url?: string;
  style?: "primary" | "danger";
  confirm?: { title: Text; text: Text; confirm: Text; deny: Text };
  image_url?: string;
  alt_text?: string;
  placeholder?: Text;
  multiline?: boolean;
  max_length?: number;
  options?: Option[];
  initial_value?: string;
  initial_user?: string;
  initial_users?: string[];
  initial_option?: Option;
  initial_options?: Option[];
}

export interface Block {
  type: string;
  block_id?: string;
  text?: Text;
  fields?: Text[];
  accessory?: BlockElement;
  elements?: (BlockElement | Text)[];
  image_url?: string;
  alt_text?: string;
}

export interface InputBlock extends Block {
  block_id: string;
  label: Text;
  hint?: Text;
  optional?: boolean;
  element: BlockElement;
}

export interface View {
  id: string;
  hash: string;
  title: Text;
  submit?: Text;
  close?: Text;
  blocks: Block[];
}

export interface User {
  id: string;
  handle: string;
  name: string;
  status: string; // An emoji such as ":palm_tree:", or empty.
  photo: string; // Changes with the photo. Empty for the default avatar.
}

export interface Channel {
  id: string;
  name: string;
  private: boolean;
  direct: boolean;
  messages: number;
}

export interface Message {
  ts: string;
  user: string;
  text: string;
  blocks: Block[];
  ephemeral: boolean;
  pinned: boolean;
  in_thread: boolean;
  files: { name: string; text: string; cut: boolean }[];
}

export interface Slack {
  down: boolean;
  app: string; // The user id of Muster.
  emoji: Record<string, string>;
  users: User[];
  channels: Channel[];
  channel: string;
  messages: Message[];
  modal: View | null;
  home: View | null;
}

export interface Peer {
  number: number;
  name?: string;
  up: boolean;
  status_port: number;
  state_hash: string; // Empty if the peer did not answer.
  linked: string[]; // The names of the peers that it is connected to.
  cut: number[];
  incident: Summary | null; // The newest open one.
}

export interface Push {
  id: string;
  to: string; // A user's handle.
  title: string;
  message: string;
}

// The response of GET paging.
export interface Paging {
  sent: number[]; // The pages that each peer has sent since it started.
  alerts: { id: string; title: string }[];
}

export interface State {
  slack: Slack;
  cluster: { firing: boolean; warning: boolean; peers: Peer[]; pushes: Push[] };
}
