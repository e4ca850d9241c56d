#include "simulation/cluster/join_client.h"

#include <utility>

#include "gossip/roster/join_refusal.h"

namespace simulation {

JoinClient::JoinClient(Machine& host, Network& network, Scheduler& scheduler, NodeIndex machine,
                       Parameters parameters, const crdt::Rng::Seed& seed, OnStep on_step,
                       OnEnd on_end)
    : host_(host),
      network_(network),
      scheduler_(scheduler),
      machine_(machine),
      parameters_(std::move(parameters)),
      rng_(seed),
      on_step_(std::move(on_step)),
      on_end_(std::move(on_end)) {}

void JoinClient::start() {
  host_.run_program([self = shared_from_this()](const node::Event& event) { self->on(event); });
  next("");
}

void JoinClient::next(const std::string& why) {
  failures_ += why.empty() ? "" : name_of(sponsor_) + ": " + why + "; ";
  disconnect();
  if (sponsors_tried_ == parameters_.token.sponsors.size())
    return end(crdt::Error(std::string(kUnanswered) + ": " + failures_));
  const gossip::Sponsor& sponsor = parameters_.token.sponsors[sponsors_tried_++];
  sponsor_ = static_cast<NodeIndex>(sponsor.address.front() - 'a');
  joiner_.emplace(parameters_.token, sponsor, parameters_.identity, parameters_.request, rng_);
  network_.dial(machine_, sponsor_, sponsor.address);
  on_step_(sponsor_);
  scheduler_.after(kAnswerWithin, [self = shared_from_this(), sponsors_tried = sponsors_tried_] {
    if (!self->joiner_ || self->sponsors_tried_ != sponsors_tried) return;
    if (!self->host_.has_program())
      return self->end(crdt::Error(std::string(kUnanswered) + ": interrupted"));
    self->next("no answer in time");
  });
}

void JoinClient::disconnect() {
  if (link_) network_.close(machine_, *link_);
  link_.reset();
}

void JoinClient::on(const node::Event& event) {
  if (const auto* opened = std::get_if<node::LinkOpened>(&event)) {
    const bool wanted = !link_ && opened->address.starts_with(name_of(sponsor_));
    if (!wanted) return network_.close(machine_, opened->link);
    link_ = opened->link;
    network_.send(machine_, *link_, joiner_->start());
    on_step_(sponsor_);
  } else if (const auto* bytes = std::get_if<node::LinkBytes>(&event)) {
    if (link_ == bytes->link) take(bytes->bytes);
  } else if (const auto* closed = std::get_if<node::LinkClosed>(&event)) {
    if (link_ != closed->link) return;
    link_.reset();
    next(closed->reason);
  } else if (const auto* failed = std::get_if<node::DialFailed>(&event)) {
    if (!link_ && failed->address.starts_with(name_of(sponsor_))) next(failed->reason);
  }
}

void JoinClient::take(const crdt::Bytes& bytes) {
  auto out = joiner_->receive(bytes);
  if (!out) return next(out.error().message);
  network_.send(machine_, *link_, std::move(*out));
  on_step_(sponsor_);
  if (!joiner_ || !joiner_->answer()) return;
  const gossip::JoinAnswer answer = *joiner_->answer();
  if (should_try_next_sponsor(answer)) return next(answer.refusal);
  if (const auto fault = fault_of(parameters_.token, answer)) return end(*fault);
  end(answer);
}

void JoinClient::end(const crdt::Result<gossip::JoinAnswer>& answer) {
  disconnect();
  joiner_.reset();
  host_.end_program();
  on_end_(answer);
}

}  // namespace simulation
