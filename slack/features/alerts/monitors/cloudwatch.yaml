title: CloudWatch
hint: >-
  Subscribe this to the alarms' SNS topic, and give each alarm an OK action to that topic too. The
  confirmation arrives as an alert.
path: /api/v1/alerts/cloudwatch
snippet: ${url_with_password}
# SNS wraps the alarm in "Message" unless raw delivery is on, and may reorder notifications. A
# request to confirm the subscription becomes an alert with the link, because Muster fetches no
# address that a sender names.
mapping:
  when:
    - {Type: [Notification, "*Confirmation"], Message: "*"}
    - {AlarmName: "*", NewStateValue: "*"}
    - {detail-type: "*", source: "*"}
  title:
    - ${Message.AlarmName}
    - ${AlarmName}
    - ${Subject}
    - ${Message.detail.alarmName}
    - ${detail.alarmName}
    - ${Message.detail-type}
    - ${detail-type}
    - ${Message}
  key:
    - ${Message.AlarmArn}
    - ${AlarmArn}
    - ${Message.AWSAccountId} ${Message.Region} ${Message.AlarmName}
    - ${Message.account} ${Message.region} ${Message.detail.alarmName}
    - ${account} ${region} ${detail.alarmName}
    - ${MessageId}
    - ${id}
  kind:
    from:
      - ${Message.NewStateValue}
      - ${NewStateValue}
      - ${Message.detail.state.value}
      - ${detail.state.value}
    map: {ALARM: once, "*": events}
  status:
    from:
      - ${Message.NewStateValue}
      - ${NewStateValue}
      - ${Message.detail.state.value}
      - ${detail.state.value}
      - ${Type}
    map: {OK: resolved, INSUFFICIENT_DATA: ignore, UnsubscribeConfirmation: ignore, "*": firing}
  severity: {from: "${Type}", map: {SubscriptionConfirmation: info, "*": error}}
  time: ["${Message.StateChangeTime}", "${StateChangeTime}"]
  failing_since: ["${Message.StateChangeTime}", "${StateChangeTime}"]
  description:
    - ${Message.AlarmDescription} - ${Message.NewStateReason}
    - ${AlarmDescription} - ${NewStateReason}
    - ${Message.NewStateReason}
    - ${NewStateReason}
    - ${Message}
    - ${detail}
  url: ${SubscribeURL}
  labels:
    account: ["${Message.AWSAccountId}", "${AWSAccountId}"]
    # "Region" is a name such as "US East (N. Virginia)".
    region:
      all:
        - {from: ["${Message.AlarmArn}", "${AlarmArn}"], regex: "^arn:[^:]*:[^:]*:([^:]+)"}
        - ["${Message.Region}", "${Region}"]
    namespace: ["${Message.Trigger.Namespace}", "${Trigger.Namespace}"]
    metric: ["${Message.Trigger.MetricName}", "${Trigger.MetricName}"]
    topic: ${TopicArn}
  labels_from: ["${Message.Trigger.Dimensions}", "${Trigger.Dimensions}"]
tests:
  - body: {AlarmName: Queue is long, AlarmArn: "arn:aws:cloudwatch:eu-west-1:1:a", NewStateValue: ALARM}
    title: Queue is long
    severity: error
    other: {AlarmArn: "arn:aws:cloudwatch:eu-west-1:1:b"}
    repeat: {NewStateReason: 9 messages}
    recovery: {NewStateValue: OK}
  - body:
      Type: Notification
      MessageId: m1
      Message: '{"detail-type": "Job failed", "source": "aws.glue", "detail": {}}'
    title: Job failed
    severity: error
    other: {MessageId: m2}
