// Generated from packages/mock-server/data by `pnpm generate:types`. Do not edit.

export type ApplyConfiguration = {
  expression?: string
}

export type AuditAnnotation = {
  key: string
  valueExpression: string
}

export type ExpressionWarning = {
  fieldRef: string
  warning: string
}

export type JSONPatch = {
  expression?: string
}

export type MatchCondition = {
  name: string
  expression: string
}

export type MatchResources = {
  namespaceSelector?: LabelSelector
  objectSelector?: LabelSelector
  resourceRules?: NamedRuleWithOperations[]
  excludeResourceRules?: NamedRuleWithOperations[]
  matchPolicy?: string
}

export type MutatingAdmissionPolicy = {
  kind?: string
  apiVersion?: string
  metadata?: ObjectMeta
  spec?: MutatingAdmissionPolicySpec
}

export type MutatingAdmissionPolicyBinding = {
  kind?: string
  apiVersion?: string
  metadata?: ObjectMeta
  spec?: MutatingAdmissionPolicyBindingSpec
}

export type MutatingAdmissionPolicyBindingSpec = {
  policyName?: string
  paramRef?: ParamRef
  matchResources?: MatchResources
}

export type MutatingAdmissionPolicySpec = {
  paramKind?: ParamKind
  matchConstraints?: MatchResources
  variables?: Variable[]
  mutations?: Mutation[]
  failurePolicy?: string
  matchConditions?: MatchCondition[]
  reinvocationPolicy?: string
}

export type MutatingWebhook = {
  name: string
  clientConfig: AdmissionregistrationV1WebhookClientConfig
  rules?: RuleWithOperations[]
  failurePolicy?: string
  matchPolicy?: string
  namespaceSelector?: LabelSelector
  objectSelector?: LabelSelector
  sideEffects: string
  timeoutSeconds?: number
  admissionReviewVersions: string[]
  reinvocationPolicy?: string
  matchConditions?: MatchCondition[]
}

export type MutatingWebhookConfiguration = {
  kind?: string
  apiVersion?: string
  metadata?: ObjectMeta
  webhooks?: MutatingWebhook[]
}

export type Mutation = {
  patchType: string
  applyConfiguration?: ApplyConfiguration
  jsonPatch?: JSONPatch
}

export type NamedRuleWithOperations = {
  resourceNames?: string[]
  operations?: string[]
  apiGroups?: string[]
  apiVersions?: string[]
  resources?: string[]
  scope?: string
}

export type ParamKind = {
  apiVersion?: string
  kind?: string
}

export type ParamRef = {
  name?: string
  namespace?: string
  selector?: LabelSelector
  parameterNotFoundAction?: string
}

export type RuleWithOperations = {
  operations?: string[]
  apiGroups?: string[]
  apiVersions?: string[]
  resources?: string[]
  scope?: string
}

export type AdmissionregistrationV1ServiceReference = {
  namespace: string
  name: string
  path?: string
  port?: number
}

export type TypeChecking = {
  expressionWarnings?: ExpressionWarning[]
}

export type ValidatingAdmissionPolicy = {
  kind?: string
  apiVersion?: string
  metadata?: ObjectMeta
  spec?: ValidatingAdmissionPolicySpec
  status?: ValidatingAdmissionPolicyStatus
}

export type ValidatingAdmissionPolicyBinding = {
  kind?: string
  apiVersion?: string
  metadata?: ObjectMeta
  spec: ValidatingAdmissionPolicyBindingSpec
}

export type ValidatingAdmissionPolicyBindingSpec = {
  policyName: string
  paramRef?: ParamRef
  matchResources?: MatchResources
  validationActions: string[]
}

export type ValidatingAdmissionPolicySpec = {
  paramKind?: ParamKind
  matchConstraints?: MatchResources
  validations?: Validation[]
  failurePolicy?: string
  auditAnnotations?: AuditAnnotation[]
  matchConditions?: MatchCondition[]
  variables?: Variable[]
}

export type ValidatingAdmissionPolicyStatus = {
  observedGeneration?: number
  typeChecking?: TypeChecking
  conditions?: Condition[]
}

export type ValidatingWebhook = {
  name: string
  clientConfig: AdmissionregistrationV1WebhookClientConfig
  rules?: RuleWithOperations[]
  failurePolicy?: string
  matchPolicy?: string
  namespaceSelector?: LabelSelector
  objectSelector?: LabelSelector
  sideEffects: string
  timeoutSeconds?: number
  admissionReviewVersions: string[]
  matchConditions?: MatchCondition[]
}

export type ValidatingWebhookConfiguration = {
  kind?: string
  apiVersion?: string
  metadata?: ObjectMeta
  webhooks?: ValidatingWebhook[]
}

export type Validation = {
  expression: string
  message?: string
  reason?: string
  messageExpression?: string
}

export type Variable = {
  name: string
  expression: string
}

export type AdmissionregistrationV1WebhookClientConfig = {
  url?: string
  service?: AdmissionregistrationV1ServiceReference
  caBundle?: string
}

export type ControllerRevision = {
  kind?: string
  apiVersion?: string
  metadata?: ObjectMeta
  data: unknown
  revision?: number
}

export type DaemonSet = {
  kind?: string
  apiVersion?: string
  metadata?: ObjectMeta
  spec: DaemonSetSpec
  status?: DaemonSetStatus
}

export type DaemonSetCondition = {
  type: string
  status: string
  lastTransitionTime?: string | null
  reason?: string
  message?: string
}

export type DaemonSetSpec = {
  selector: LabelSelector
  template: PodTemplateSpec
  updateStrategy?: DaemonSetUpdateStrategy
  minReadySeconds?: number
  revisionHistoryLimit?: number
}

export type DaemonSetStatus = {
  currentNumberScheduled: number
  numberMisscheduled: number
  desiredNumberScheduled: number
  numberReady: number
  observedGeneration?: number
  updatedNumberScheduled?: number
  numberAvailable?: number
  numberUnavailable?: number
  collisionCount?: number
  conditions?: DaemonSetCondition[]
}

export type DaemonSetUpdateStrategy = {
  type?: string
  rollingUpdate?: RollingUpdateDaemonSet
}

export type Deployment = {
  kind?: string
  apiVersion?: string
  metadata?: ObjectMeta
  spec: DeploymentSpec
  status?: DeploymentStatus
}

export type DeploymentCondition = {
  type: string
  status: string
  lastUpdateTime?: string | null
  lastTransitionTime?: string | null
  reason?: string
  message?: string
}

export type DeploymentSpec = {
  replicas?: number
  selector: LabelSelector
  template: PodTemplateSpec
  strategy?: DeploymentStrategy
  minReadySeconds?: number
  revisionHistoryLimit?: number
  paused?: boolean
  progressDeadlineSeconds?: number
}

export type DeploymentStatus = {
  observedGeneration?: number
  replicas?: number
  updatedReplicas?: number
  readyReplicas?: number
  availableReplicas?: number
  unavailableReplicas?: number
  terminatingReplicas?: number
  conditions?: DeploymentCondition[]
  collisionCount?: number
}

export type DeploymentStrategy = {
  type?: string
  rollingUpdate?: RollingUpdateDeployment
}

export type ReplicaSet = {
  kind?: string
  apiVersion?: string
  metadata?: ObjectMeta
  spec: ReplicaSetSpec
  status?: ReplicaSetStatus
}

export type ReplicaSetCondition = {
  type: string
  status: string
  lastTransitionTime?: string | null
  reason?: string
  message?: string
}

export type ReplicaSetSpec = {
  replicas?: number
  minReadySeconds?: number
  selector: LabelSelector
  template?: PodTemplateSpec
}

export type ReplicaSetStatus = {
  replicas: number
  fullyLabeledReplicas?: number
  readyReplicas?: number
  availableReplicas?: number
  terminatingReplicas?: number
  observedGeneration?: number
  conditions?: ReplicaSetCondition[]
}

export type RollingUpdateDaemonSet = {
  maxUnavailable?: number | string
  maxSurge?: number | string
}

export type RollingUpdateDeployment = {
  maxUnavailable?: number | string
  maxSurge?: number | string
}

export type RollingUpdateStatefulSetStrategy = {
  partition?: number
  maxUnavailable?: number | string
}

export type StatefulSet = {
  kind?: string
  apiVersion?: string
  metadata?: ObjectMeta
  spec: StatefulSetSpec
  status?: StatefulSetStatus
}

export type StatefulSetCondition = {
  type: string
  status: string
  lastTransitionTime?: string | null
  reason?: string
  message?: string
}

export type StatefulSetOrdinals = {
  start?: number
}

export type StatefulSetPersistentVolumeClaimRetentionPolicy = {
  whenDeleted?: string
  whenScaled?: string
}

export type StatefulSetSpec = {
  replicas?: number
  selector: LabelSelector
  template: PodTemplateSpec
  volumeClaimTemplates?: PersistentVolumeClaim[]
  serviceName?: string
  podManagementPolicy?: string
  updateStrategy?: StatefulSetUpdateStrategy
  revisionHistoryLimit?: number
  minReadySeconds?: number
  persistentVolumeClaimRetentionPolicy?: StatefulSetPersistentVolumeClaimRetentionPolicy
  ordinals?: StatefulSetOrdinals
}

export type StatefulSetStatus = {
  observedGeneration?: number
  replicas: number
  readyReplicas?: number
  currentReplicas?: number
  updatedReplicas?: number
  currentRevision?: string
  updateRevision?: string
  collisionCount?: number
  conditions?: StatefulSetCondition[]
  availableReplicas?: number
}

export type StatefulSetUpdateStrategy = {
  type?: string
  rollingUpdate?: RollingUpdateStatefulSetStrategy
}

export type SelfSubjectReview = {
  kind?: string
  apiVersion?: string
  metadata?: ObjectMeta
  status?: SelfSubjectReviewStatus
}

export type SelfSubjectReviewStatus = {
  userInfo?: UserInfo
}

export type TokenReview = {
  kind?: string
  apiVersion?: string
  metadata?: ObjectMeta
  spec: TokenReviewSpec
  status?: TokenReviewStatus
}

export type TokenReviewSpec = {
  token: string
  audiences?: string[]
}

export type TokenReviewStatus = {
  authenticated?: boolean
  user?: UserInfo
  audiences?: string[]
  error?: string
}

export type UserInfo = {
  username?: string
  uid?: string
  groups?: string[]
  extra?: Record<string, string[]>
}

export type FieldSelectorAttributes = {
  rawSelector?: string
  requirements?: FieldSelectorRequirement[]
}

export type LabelSelectorAttributes = {
  rawSelector?: string
  requirements?: LabelSelectorRequirement[]
}

export type LocalSubjectAccessReview = {
  kind?: string
  apiVersion?: string
  metadata?: ObjectMeta
  spec: SubjectAccessReviewSpec
  status?: SubjectAccessReviewStatus
}

export type NonResourceAttributes = {
  path?: string
  verb?: string
}

export type NonResourceRule = {
  verbs: string[]
  nonResourceURLs?: string[]
}

export type ResourceAttributes = {
  namespace?: string
  verb?: string
  group?: string
  version?: string
  resource?: string
  subresource?: string
  name?: string
  fieldSelector?: FieldSelectorAttributes
  labelSelector?: LabelSelectorAttributes
}

export type ResourceRule = {
  verbs: string[]
  apiGroups?: string[]
  resources?: string[]
  resourceNames?: string[]
}

export type SelfSubjectAccessReview = {
  kind?: string
  apiVersion?: string
  metadata?: ObjectMeta
  spec: SelfSubjectAccessReviewSpec
  status?: SubjectAccessReviewStatus
}

export type SelfSubjectAccessReviewSpec = {
  resourceAttributes?: ResourceAttributes
  nonResourceAttributes?: NonResourceAttributes
}

export type SelfSubjectRulesReview = {
  kind?: string
  apiVersion?: string
  metadata?: ObjectMeta
  spec: SelfSubjectRulesReviewSpec
  status?: SubjectRulesReviewStatus
}

export type SelfSubjectRulesReviewSpec = {
  namespace?: string
}

export type SubjectAccessReview = {
  kind?: string
  apiVersion?: string
  metadata?: ObjectMeta
  spec: SubjectAccessReviewSpec
  status?: SubjectAccessReviewStatus
}

export type SubjectAccessReviewSpec = {
  resourceAttributes?: ResourceAttributes
  nonResourceAttributes?: NonResourceAttributes
  user?: string
  groups?: string[]
  extra?: Record<string, string[]>
  uid?: string
}

export type SubjectAccessReviewStatus = {
  allowed: boolean
  denied?: boolean
  reason?: string
  evaluationError?: string
}

export type SubjectRulesReviewStatus = {
  resourceRules: ResourceRule[]
  nonResourceRules: NonResourceRule[]
  incomplete: boolean
  evaluationError?: string
}

export type AutoscalingV1CrossVersionObjectReference = {
  kind: string
  name: string
  apiVersion?: string
}

export type AutoscalingV1HorizontalPodAutoscaler = {
  kind?: string
  apiVersion?: string
  metadata?: ObjectMeta
  spec: AutoscalingV1HorizontalPodAutoscalerSpec
  status?: AutoscalingV1HorizontalPodAutoscalerStatus
}

export type AutoscalingV1HorizontalPodAutoscalerSpec = {
  scaleTargetRef: AutoscalingV1CrossVersionObjectReference
  minReplicas?: number
  maxReplicas: number
  targetCPUUtilizationPercentage?: number
}

export type AutoscalingV1HorizontalPodAutoscalerStatus = {
  observedGeneration?: number
  lastScaleTime?: string
  currentReplicas: number
  desiredReplicas: number
  currentCPUUtilizationPercentage?: number
}

export type ContainerResourceMetricSource = {
  name: string
  target: MetricTarget
  container: string
}

export type ContainerResourceMetricStatus = {
  name: string
  current: MetricValueStatus
  container: string
}

export type AutoscalingV2CrossVersionObjectReference = {
  kind: string
  name: string
  apiVersion?: string
}

export type ExternalMetricSource = {
  metric: MetricIdentifier
  target: MetricTarget
}

export type ExternalMetricStatus = {
  metric: MetricIdentifier
  current: MetricValueStatus
}

export type HPAScalingPolicy = {
  type: string
  value: number
  periodSeconds: number
}

export type HPAScalingRules = {
  stabilizationWindowSeconds?: number
  selectPolicy?: string
  policies?: HPAScalingPolicy[]
  tolerance?: string
}

export type AutoscalingV2HorizontalPodAutoscaler = {
  kind?: string
  apiVersion?: string
  metadata?: ObjectMeta
  spec: AutoscalingV2HorizontalPodAutoscalerSpec
  status?: AutoscalingV2HorizontalPodAutoscalerStatus
}

export type HorizontalPodAutoscalerBehavior = {
  scaleUp?: HPAScalingRules
  scaleDown?: HPAScalingRules
}

export type HorizontalPodAutoscalerCondition = {
  type: string
  status: string
  lastTransitionTime?: string | null
  reason?: string
  message?: string
  observedGeneration?: number
}

export type AutoscalingV2HorizontalPodAutoscalerSpec = {
  scaleTargetRef: AutoscalingV2CrossVersionObjectReference
  minReplicas?: number
  maxReplicas: number
  metrics?: MetricSpec[]
  behavior?: HorizontalPodAutoscalerBehavior
}

export type AutoscalingV2HorizontalPodAutoscalerStatus = {
  observedGeneration?: number
  lastScaleTime?: string
  currentReplicas?: number
  desiredReplicas: number
  currentMetrics?: MetricStatus[] | null
  conditions?: HorizontalPodAutoscalerCondition[]
}

export type MetricIdentifier = {
  name: string
  selector?: LabelSelector
}

export type MetricSpec = {
  type: string
  object?: ObjectMetricSource
  pods?: PodsMetricSource
  resource?: ResourceMetricSource
  containerResource?: ContainerResourceMetricSource
  external?: ExternalMetricSource
}

export type MetricStatus = {
  type: string
  object?: ObjectMetricStatus
  pods?: PodsMetricStatus
  resource?: ResourceMetricStatus
  containerResource?: ContainerResourceMetricStatus
  external?: ExternalMetricStatus
}

export type MetricTarget = {
  type: string
  value?: string
  averageValue?: string
  averageUtilization?: number
}

export type MetricValueStatus = {
  value?: string
  averageValue?: string
  averageUtilization?: number
}

export type ObjectMetricSource = {
  describedObject: AutoscalingV2CrossVersionObjectReference
  target: MetricTarget
  metric: MetricIdentifier
}

export type ObjectMetricStatus = {
  metric: MetricIdentifier
  current: MetricValueStatus
  describedObject: AutoscalingV2CrossVersionObjectReference
}

export type PodsMetricSource = {
  metric: MetricIdentifier
  target: MetricTarget
}

export type PodsMetricStatus = {
  metric: MetricIdentifier
  current: MetricValueStatus
}

export type ResourceMetricSource = {
  name: string
  target: MetricTarget
}

export type ResourceMetricStatus = {
  name: string
  current: MetricValueStatus
}

export type CronJob = {
  kind?: string
  apiVersion?: string
  metadata?: ObjectMeta
  spec: CronJobSpec
  status?: CronJobStatus
}

export type CronJobSpec = {
  schedule: string
  timeZone?: string
  startingDeadlineSeconds?: number
  concurrencyPolicy?: string
  suspend?: boolean
  jobTemplate: JobTemplateSpec
  successfulJobsHistoryLimit?: number
  failedJobsHistoryLimit?: number
}

export type CronJobStatus = {
  active?: ObjectReference[]
  lastScheduleTime?: string
  lastSuccessfulTime?: string
}

export type Job = {
  kind?: string
  apiVersion?: string
  metadata?: ObjectMeta
  spec?: JobSpec
  status?: JobStatus
}

export type JobCondition = {
  type: string
  status: string
  lastProbeTime?: string | null
  lastTransitionTime?: string | null
  reason?: string
  message?: string
}

export type JobSchedulingConfiguration = {
  schedulingPolicy?: WorkloadPodGroupSchedulingPolicy
  schedulingConstraints?: WorkloadPodGroupSchedulingConstraints
  disruptionMode?: WorkloadPodGroupDisruptionMode
  resourceClaims?: WorkloadPodGroupResourceClaim[]
}

export type JobSpec = {
  parallelism?: number
  completions?: number
  activeDeadlineSeconds?: number
  podFailurePolicy?: PodFailurePolicy
  successPolicy?: SuccessPolicy
  backoffLimit?: number
  backoffLimitPerIndex?: number
  maxFailedIndexes?: number
  selector?: LabelSelector
  manualSelector?: boolean
  template: PodTemplateSpec
  ttlSecondsAfterFinished?: number
  completionMode?: string
  suspend?: boolean
  podReplacementPolicy?: string
  managedBy?: string
  scheduling?: JobSchedulingConfiguration
}

export type JobStatus = {
  conditions?: JobCondition[]
  startTime?: string
  completionTime?: string
  active?: number
  succeeded?: number
  failed?: number
  terminating?: number
  completedIndexes?: string
  failedIndexes?: string
  uncountedTerminatedPods?: UncountedTerminatedPods
  ready?: number
}

export type JobTemplateSpec = {
  metadata?: ObjectMeta
  spec?: JobSpec
}

export type PodFailurePolicy = {
  rules?: PodFailurePolicyRule[] | null
}

export type PodFailurePolicyOnExitCodesRequirement = {
  containerName?: string
  operator: string
  values: number[]
}

export type PodFailurePolicyOnPodConditionsPattern = {
  type: string
  status?: string
}

export type PodFailurePolicyRule = {
  action: string
  onExitCodes?: PodFailurePolicyOnExitCodesRequirement
  onPodConditions?: PodFailurePolicyOnPodConditionsPattern[]
}

export type SuccessPolicy = {
  rules: SuccessPolicyRule[]
}

export type SuccessPolicyRule = {
  succeededIndexes?: string
  succeededCount?: number
}

export type UncountedTerminatedPods = {
  succeeded?: string[]
  failed?: string[]
}

export type CertificateSigningRequest = {
  kind?: string
  apiVersion?: string
  metadata?: ObjectMeta
  spec: CertificateSigningRequestSpec
  status?: CertificateSigningRequestStatus
}

export type CertificateSigningRequestCondition = {
  type: string
  status: string
  reason?: string
  message?: string
  lastUpdateTime?: string | null
  lastTransitionTime?: string | null
}

export type CertificateSigningRequestSpec = {
  request: string
  signerName: string
  expirationSeconds?: number
  usages?: string[]
  username?: string
  uid?: string
  groups?: string[]
  extra?: Record<string, string[]>
}

export type CertificateSigningRequestStatus = {
  conditions?: CertificateSigningRequestCondition[]
  certificate?: string
}

export type ClusterTrustBundle = {
  kind?: string
  apiVersion?: string
  metadata?: ObjectMeta
  spec: ClusterTrustBundleSpec
}

export type ClusterTrustBundleSpec = {
  signerName?: string
  trustBundle: string
}

export type PodCertificateRequest = {
  kind?: string
  apiVersion?: string
  metadata?: ObjectMeta
  spec: PodCertificateRequestSpec
  status?: PodCertificateRequestStatus
}

export type PodCertificateRequestSpec = {
  signerName: string
  podName: string
  podUID: string
  serviceAccountName: string
  serviceAccountUID: string
  nodeName: string
  nodeUID: string
  maxExpirationSeconds?: number
  stubPKCS10Request: string
  unverifiedUserAnnotations?: Record<string, string>
}

export type PodCertificateRequestStatus = {
  conditions?: Condition[]
  certificateChain?: string
  notBefore?: string
  beginRefreshAt?: string
  notAfter?: string
}

export type Lease = {
  kind?: string
  apiVersion?: string
  metadata?: ObjectMeta
  spec?: LeaseSpec
}

export type LeaseSpec = {
  holderIdentity?: string
  leaseDurationSeconds?: number
  acquireTime?: string
  renewTime?: string
  leaseTransitions?: number
  strategy?: string
  preferredHolder?: string
}

export type AWSElasticBlockStoreVolumeSource = {
  volumeID: string
  fsType?: string
  partition?: number
  readOnly?: boolean
}

export type Affinity = {
  nodeAffinity?: NodeAffinity
  podAffinity?: PodAffinity
  podAntiAffinity?: PodAntiAffinity
}

export type AppArmorProfile = {
  type: string
  localhostProfile?: string
}

export type AttachedVolume = {
  name: string
  devicePath: string
}

export type AzureDiskVolumeSource = {
  diskName: string
  diskURI: string
  cachingMode?: string
  fsType?: string
  readOnly?: boolean
  kind?: string
}

export type AzureFilePersistentVolumeSource = {
  secretName: string
  shareName: string
  readOnly?: boolean
  secretNamespace?: string | null
}

export type AzureFileVolumeSource = {
  secretName: string
  shareName: string
  readOnly?: boolean
}

export type Binding = {
  kind?: string
  apiVersion?: string
  metadata?: ObjectMeta
  target: ObjectReference
}

export type CSIPersistentVolumeSource = {
  driver: string
  volumeHandle: string
  readOnly?: boolean
  fsType?: string
  volumeAttributes?: Record<string, string>
  controllerPublishSecretRef?: SecretReference
  nodeStageSecretRef?: SecretReference
  nodePublishSecretRef?: SecretReference
  controllerExpandSecretRef?: SecretReference
  nodeExpandSecretRef?: SecretReference
}

export type CSIVolumeSource = {
  driver: string
  readOnly?: boolean
  fsType?: string
  volumeAttributes?: Record<string, string>
  nodePublishSecretRef?: LocalObjectReference
}

export type Capabilities = {
  add?: string[]
  drop?: string[]
}

export type CephFSPersistentVolumeSource = {
  monitors: string[]
  path?: string
  user?: string
  secretFile?: string
  secretRef?: SecretReference
  readOnly?: boolean
}

export type CephFSVolumeSource = {
  monitors: string[]
  path?: string
  user?: string
  secretFile?: string
  secretRef?: LocalObjectReference
  readOnly?: boolean
}

export type CinderPersistentVolumeSource = {
  volumeID: string
  fsType?: string
  readOnly?: boolean
  secretRef?: SecretReference
}

export type CinderVolumeSource = {
  volumeID: string
  fsType?: string
  readOnly?: boolean
  secretRef?: LocalObjectReference
}

export type ClientIPConfig = {
  timeoutSeconds?: number
}

export type ClusterTrustBundleProjection = {
  name?: string
  signerName?: string
  labelSelector?: LabelSelector
  optional?: boolean
  path: string
  user?: number
}

export type ComponentCondition = {
  type: string
  status: string
  message?: string
  error?: string
}

export type ComponentStatus = {
  kind?: string
  apiVersion?: string
  metadata?: ObjectMeta
  conditions?: ComponentCondition[]
}

export type ConfigMap = {
  kind?: string
  apiVersion?: string
  metadata?: ObjectMeta
  immutable?: boolean
  data?: Record<string, string>
  binaryData?: Record<string, string>
}

export type ConfigMapEnvSource = {
  name?: string
  optional?: boolean
}

export type ConfigMapKeySelector = {
  name?: string
  key: string
  optional?: boolean
}

export type ConfigMapNodeConfigSource = {
  namespace: string
  name: string
  uid?: string
  resourceVersion?: string
  kubeletConfigKey: string
}

export type ConfigMapProjection = {
  name?: string
  items?: KeyToPath[]
  optional?: boolean
}

export type ConfigMapVolumeSource = {
  name?: string
  items?: KeyToPath[]
  defaultMode?: number
  optional?: boolean
  defaultUser?: number
}

export type Container = {
  name: string
  image?: string
  command?: string[]
  args?: string[]
  workingDir?: string
  ports?: ContainerPort[]
  envFrom?: EnvFromSource[]
  env?: EnvVar[]
  resources?: ResourceRequirements
  resizePolicy?: ContainerResizePolicy[]
  restartPolicy?: string
  restartPolicyRules?: ContainerRestartRule[]
  volumeMounts?: VolumeMount[]
  volumeDevices?: VolumeDevice[]
  livenessProbe?: Probe
  readinessProbe?: Probe
  startupProbe?: Probe
  lifecycle?: Lifecycle
  terminationMessagePath?: string
  terminationMessagePolicy?: string
  imagePullPolicy?: string
  securityContext?: SecurityContext
  stdin?: boolean
  stdinOnce?: boolean
  tty?: boolean
}

export type ContainerExtendedResourceRequest = {
  containerName: string
  resourceName: string
  requestName: string
}

export type ContainerImage = {
  names?: string[] | null
  sizeBytes?: number
}

export type ContainerPort = {
  name?: string
  hostPort?: number
  containerPort: number
  protocol?: string
  hostIP?: string
}

export type ContainerResizePolicy = {
  resourceName: string
  restartPolicy: string
}

export type ContainerRestartRule = {
  action: string
  exitCodes?: ContainerRestartRuleOnExitCodes
}

export type ContainerRestartRuleOnExitCodes = {
  operator: string
  values?: number[]
}

export type ContainerState = {
  waiting?: ContainerStateWaiting
  running?: ContainerStateRunning
  terminated?: ContainerStateTerminated
}

export type ContainerStateRunning = {
  startedAt?: string | null
}

export type ContainerStateTerminated = {
  exitCode: number
  signal?: number
  reason?: string
  message?: string
  startedAt?: string | null
  finishedAt?: string | null
  containerID?: string
}

export type ContainerStateWaiting = {
  reason?: string
  message?: string
}

export type ContainerStatus = {
  name: string
  state?: ContainerState
  lastState?: ContainerState
  ready: boolean
  restartCount: number
  image: string
  imageID: string
  containerID?: string
  started?: boolean
  allocatedResources?: Record<string, string>
  resources?: ResourceRequirements
  volumeMounts?: VolumeMountStatus[]
  user?: ContainerUser
  allocatedResourcesStatus?: ResourceStatus[]
  stopSignal?: string
}

export type ContainerUser = {
  linux?: LinuxContainerUser
}

export type DaemonEndpoint = {
  Port: number
}

export type DownwardAPIProjection = {
  items?: DownwardAPIVolumeFile[]
}

export type DownwardAPIVolumeFile = {
  path: string
  fieldRef?: ObjectFieldSelector
  resourceFieldRef?: ResourceFieldSelector
  mode?: number
  user?: number
}

export type DownwardAPIVolumeSource = {
  items?: DownwardAPIVolumeFile[]
  defaultMode?: number
  defaultUser?: number
}

export type EmptyDirVolumeSource = {
  medium?: string
  sizeLimit?: string
  mode?: number
}

export type EndpointAddress = {
  ip: string
  hostname?: string
  nodeName?: string
  targetRef?: ObjectReference
}

export type EndpointPort = {
  name?: string
  port: number
  protocol?: string
  appProtocol?: string
}

export type EndpointSubset = {
  addresses?: EndpointAddress[]
  notReadyAddresses?: EndpointAddress[]
  ports?: EndpointPort[]
}

export type Endpoints = {
  kind?: string
  apiVersion?: string
  metadata?: ObjectMeta
  subsets?: EndpointSubset[]
}

export type EnvFromSource = {
  prefix?: string
  configMapRef?: ConfigMapEnvSource
  secretRef?: SecretEnvSource
}

export type EnvVar = {
  name: string
  value?: string
  valueFrom?: EnvVarSource
}

export type EnvVarSource = {
  fieldRef?: ObjectFieldSelector
  resourceFieldRef?: ResourceFieldSelector
  configMapKeyRef?: ConfigMapKeySelector
  secretKeyRef?: SecretKeySelector
  fileKeyRef?: FileKeySelector
}

export type EphemeralContainer = {
  name: string
  image?: string
  command?: string[]
  args?: string[]
  workingDir?: string
  ports?: ContainerPort[]
  envFrom?: EnvFromSource[]
  env?: EnvVar[]
  resources?: ResourceRequirements
  resizePolicy?: ContainerResizePolicy[]
  restartPolicy?: string
  restartPolicyRules?: ContainerRestartRule[]
  volumeMounts?: VolumeMount[]
  volumeDevices?: VolumeDevice[]
  livenessProbe?: Probe
  readinessProbe?: Probe
  startupProbe?: Probe
  lifecycle?: Lifecycle
  terminationMessagePath?: string
  terminationMessagePolicy?: string
  imagePullPolicy?: string
  securityContext?: SecurityContext
  stdin?: boolean
  stdinOnce?: boolean
  tty?: boolean
  targetContainerName?: string
}

export type EphemeralVolumeSource = {
  volumeClaimTemplate?: PersistentVolumeClaimTemplate
}

export type Event = {
  kind?: string
  apiVersion?: string
  metadata: ObjectMeta
  involvedObject: ObjectReference
  reason?: string
  message?: string
  source?: EventSource
  firstTimestamp?: string | null
  lastTimestamp?: string | null
  count?: number
  type?: string
  eventTime?: string | null
  series?: EventSeries
  action?: string
  related?: ObjectReference
  reportingComponent?: string
  reportingInstance?: string
}

export type EventSeries = {
  count?: number
  lastObservedTime?: string | null
}

export type EventSource = {
  component?: string
  host?: string
}

export type EvictionResponder = {
  name: string
  priority: number
}

export type ExecAction = {
  command?: string[]
}

export type FCVolumeSource = {
  targetWWNs?: string[]
  lun?: number
  fsType?: string
  readOnly?: boolean
  wwids?: string[]
}

export type FileKeySelector = {
  volumeName: string
  path: string
  key: string
  optional?: boolean
}

export type FlexPersistentVolumeSource = {
  driver: string
  fsType?: string
  secretRef?: SecretReference
  readOnly?: boolean
  options?: Record<string, string>
}

export type FlexVolumeSource = {
  driver: string
  fsType?: string
  secretRef?: LocalObjectReference
  readOnly?: boolean
  options?: Record<string, string>
}

export type FlockerVolumeSource = {
  datasetName?: string
  datasetUUID?: string
}

export type GCEPersistentDiskVolumeSource = {
  pdName: string
  fsType?: string
  partition?: number
  readOnly?: boolean
}

export type GRPCAction = {
  port: number
  service?: string | null
  mode?: string
}

export type GitRepoVolumeSource = {
  repository: string
  revision?: string
  directory?: string
}

export type GlusterfsPersistentVolumeSource = {
  endpoints: string
  path: string
  readOnly?: boolean
  endpointsNamespace?: string
}

export type GlusterfsVolumeSource = {
  endpoints: string
  path: string
  readOnly?: boolean
}

export type HTTPGetAction = {
  path?: string
  port: number | string
  host?: string
  scheme?: string
  httpHeaders?: HTTPHeader[]
  protocol?: string
}

export type HTTPHeader = {
  name: string
  value: string
}

export type HostAlias = {
  ip: string
  hostnames?: string[]
}

export type HostIP = {
  ip: string
}

export type HostPathVolumeSource = {
  path: string
  type?: string
}

export type ISCSIPersistentVolumeSource = {
  targetPortal: string
  iqn: string
  lun: number
  iscsiInterface?: string
  fsType?: string
  readOnly?: boolean
  portals?: string[]
  chapAuthDiscovery?: boolean
  chapAuthSession?: boolean
  secretRef?: SecretReference
  initiatorName?: string
}

export type ISCSIVolumeSource = {
  targetPortal: string
  iqn: string
  lun: number
  iscsiInterface?: string
  fsType?: string
  readOnly?: boolean
  portals?: string[]
  chapAuthDiscovery?: boolean
  chapAuthSession?: boolean
  secretRef?: LocalObjectReference
  initiatorName?: string
}

export type ImageVolumeSource = {
  reference?: string
  pullPolicy?: string
}

export type ImageVolumeStatus = {
  imageRef: string
}

export type KeyToPath = {
  key: string
  path: string
  mode?: number
  user?: number
}

export type Lifecycle = {
  postStart?: LifecycleHandler
  preStop?: LifecycleHandler
  stopSignal?: string
}

export type LifecycleHandler = {
  exec?: ExecAction
  httpGet?: HTTPGetAction
  tcpSocket?: TCPSocketAction
  sleep?: SleepAction
}

export type LimitRange = {
  kind?: string
  apiVersion?: string
  metadata?: ObjectMeta
  spec?: LimitRangeSpec
}

export type LimitRangeItem = {
  type: string
  max?: Record<string, string>
  min?: Record<string, string>
  default?: Record<string, string>
  defaultRequest?: Record<string, string>
  maxLimitRequestRatio?: Record<string, string>
}

export type LimitRangeSpec = {
  limits?: LimitRangeItem[] | null
}

export type LinuxContainerUser = {
  uid: number
  gid: number
  supplementalGroups?: number[]
}

export type LoadBalancerIngress = {
  ip?: string
  hostname?: string
  ipMode?: string
  ports?: PortStatus[]
}

export type LoadBalancerStatus = {
  ingress?: LoadBalancerIngress[]
}

export type LocalObjectReference = {
  name?: string
}

export type LocalVolumeSource = {
  path: string
  fsType?: string
}

export type ModifyVolumeStatus = {
  targetVolumeAttributesClassName?: string
  status: string
}

export type NFSVolumeSource = {
  server: string
  path: string
  readOnly?: boolean
}

export type Namespace = {
  kind?: string
  apiVersion?: string
  metadata?: ObjectMeta
  spec?: NamespaceSpec
  status?: NamespaceStatus
}

export type NamespaceCondition = {
  type: string
  status: string
  lastTransitionTime?: string | null
  reason?: string
  message?: string
}

export type NamespaceSpec = {
  finalizers?: string[]
}

export type NamespaceStatus = {
  phase?: string
  conditions?: NamespaceCondition[]
}

export type Node = {
  kind?: string
  apiVersion?: string
  metadata?: ObjectMeta
  spec?: NodeSpec
  status?: NodeStatus
}

export type NodeAddress = {
  type: string
  address: string
}

export type NodeAffinity = {
  requiredDuringSchedulingIgnoredDuringExecution?: NodeSelector
  preferredDuringSchedulingIgnoredDuringExecution?: PreferredSchedulingTerm[]
}

export type NodeAllocatableMappedResources = {
  name: string
  quantity: string
}

export type NodeAllocatableOverheadResources = {
  name: string
  perPod?: string
  perContainer?: string
}

export type NodeAllocatableResourceClaimStatus = {
  resourceClaimName: string
  containers?: string[]
  mapping?: NodeAllocatableMappedResources[]
  overhead?: NodeAllocatableOverheadResources[]
}

export type NodeCondition = {
  type: string
  status: string
  lastHeartbeatTime?: string | null
  lastTransitionTime?: string | null
  reason?: string
  message?: string
}

export type NodeConfigSource = {
  configMap?: ConfigMapNodeConfigSource
}

export type NodeConfigStatus = {
  assigned?: NodeConfigSource
  active?: NodeConfigSource
  lastKnownGood?: NodeConfigSource
  error?: string
}

export type NodeDaemonEndpoints = {
  kubeletEndpoint?: DaemonEndpoint
}

export type NodeFeatures = {
  supplementalGroupsPolicy?: boolean
}

export type NodePodPreemptionPolicy = {
  disableResizePreemption?: string[]
}

export type NodeRuntimeHandler = {
  name?: string
  features?: NodeRuntimeHandlerFeatures
}

export type NodeRuntimeHandlerFeatures = {
  recursiveReadOnlyMounts?: boolean
  userNamespaces?: boolean
}

export type NodeSelector = {
  nodeSelectorTerms: NodeSelectorTerm[]
}

export type NodeSelectorRequirement = {
  key: string
  operator: string
  values?: string[]
}

export type NodeSelectorTerm = {
  matchExpressions?: NodeSelectorRequirement[]
  matchFields?: NodeSelectorRequirement[]
}

export type NodeSpec = {
  podCIDR?: string
  podCIDRs?: string[]
  providerID?: string
  unschedulable?: boolean
  taints?: Taint[]
  configSource?: NodeConfigSource
  externalID?: string
  podPreemptionPolicy?: NodePodPreemptionPolicy
}

export type NodeStatus = {
  capacity?: Record<string, string>
  allocatable?: Record<string, string>
  phase?: string
  conditions?: NodeCondition[]
  addresses?: NodeAddress[]
  daemonEndpoints?: NodeDaemonEndpoints
  nodeInfo?: NodeSystemInfo
  images?: ContainerImage[]
  volumesInUse?: string[]
  volumesAttached?: AttachedVolume[]
  config?: NodeConfigStatus
  runtimeHandlers?: NodeRuntimeHandler[]
  features?: NodeFeatures
  declaredFeatures?: string[]
}

export type NodeSwapStatus = {
  capacity?: number
}

export type NodeSystemInfo = {
  machineID: string
  systemUUID: string
  bootID: string
  kernelVersion: string
  osImage: string
  containerRuntimeVersion: string
  kubeletVersion: string
  kubeProxyVersion: string
  operatingSystem: string
  architecture: string
  swap?: NodeSwapStatus
  runningInUserNamespace?: boolean
}

export type ObjectFieldSelector = {
  apiVersion?: string
  fieldPath: string
}

export type ObjectReference = {
  kind?: string
  namespace?: string
  name?: string
  uid?: string
  apiVersion?: string
  resourceVersion?: string
  fieldPath?: string
}

export type PersistentVolume = {
  kind?: string
  apiVersion?: string
  metadata?: ObjectMeta
  spec?: PersistentVolumeSpec
  status?: PersistentVolumeStatus
}

export type PersistentVolumeClaim = {
  kind?: string
  apiVersion?: string
  metadata?: ObjectMeta
  spec?: PersistentVolumeClaimSpec
  status?: PersistentVolumeClaimStatus
}

export type PersistentVolumeClaimCondition = {
  type: string
  status: string
  lastProbeTime?: string | null
  lastTransitionTime?: string | null
  reason?: string
  message?: string
}

export type PersistentVolumeClaimSpec = {
  accessModes?: string[]
  selector?: LabelSelector
  resources?: VolumeResourceRequirements
  volumeName?: string
  storageClassName?: string
  volumeMode?: string
  dataSource?: TypedLocalObjectReference
  dataSourceRef?: TypedObjectReference
  volumeAttributesClassName?: string
}

export type PersistentVolumeClaimStatus = {
  phase?: string
  accessModes?: string[]
  capacity?: Record<string, string>
  conditions?: PersistentVolumeClaimCondition[]
  allocatedResources?: Record<string, string>
  allocatedResourceStatuses?: Record<string, string>
  currentVolumeAttributesClassName?: string
  modifyVolumeStatus?: ModifyVolumeStatus
  healthStatus?: VolumeHealthStatus
}

export type PersistentVolumeClaimTemplate = {
  metadata?: ObjectMeta
  spec: PersistentVolumeClaimSpec
}

export type PersistentVolumeClaimVolumeSource = {
  claimName: string
  readOnly?: boolean
}

export type PersistentVolumeSpec = {
  capacity?: Record<string, string>
  gcePersistentDisk?: GCEPersistentDiskVolumeSource
  awsElasticBlockStore?: AWSElasticBlockStoreVolumeSource
  hostPath?: HostPathVolumeSource
  glusterfs?: GlusterfsPersistentVolumeSource
  nfs?: NFSVolumeSource
  rbd?: RBDPersistentVolumeSource
  iscsi?: ISCSIPersistentVolumeSource
  cinder?: CinderPersistentVolumeSource
  cephfs?: CephFSPersistentVolumeSource
  fc?: FCVolumeSource
  flocker?: FlockerVolumeSource
  flexVolume?: FlexPersistentVolumeSource
  azureFile?: AzureFilePersistentVolumeSource
  vsphereVolume?: VsphereVirtualDiskVolumeSource
  quobyte?: QuobyteVolumeSource
  azureDisk?: AzureDiskVolumeSource
  photonPersistentDisk?: PhotonPersistentDiskVolumeSource
  portworxVolume?: PortworxVolumeSource
  scaleIO?: ScaleIOPersistentVolumeSource
  local?: LocalVolumeSource
  storageos?: StorageOSPersistentVolumeSource
  csi?: CSIPersistentVolumeSource
  accessModes?: string[]
  claimRef?: ObjectReference
  persistentVolumeReclaimPolicy?: string
  storageClassName?: string
  mountOptions?: string[]
  volumeMode?: string
  nodeAffinity?: VolumeNodeAffinity
  volumeAttributesClassName?: string
}

export type PersistentVolumeStatus = {
  phase?: string
  message?: string
  reason?: string
  lastPhaseTransitionTime?: string
}

export type PhotonPersistentDiskVolumeSource = {
  pdID: string
  fsType?: string
}

export type Pod = {
  kind?: string
  apiVersion?: string
  metadata?: ObjectMeta
  spec?: PodSpec
  status?: PodStatus
}

export type PodAffinity = {
  requiredDuringSchedulingIgnoredDuringExecution?: PodAffinityTerm[]
  preferredDuringSchedulingIgnoredDuringExecution?: WeightedPodAffinityTerm[]
}

export type PodAffinityTerm = {
  labelSelector?: LabelSelector
  namespaces?: string[]
  topologyKey: string
  namespaceSelector?: LabelSelector
  matchLabelKeys?: string[]
  mismatchLabelKeys?: string[]
}

export type PodAntiAffinity = {
  requiredDuringSchedulingIgnoredDuringExecution?: PodAffinityTerm[]
  preferredDuringSchedulingIgnoredDuringExecution?: WeightedPodAffinityTerm[]
}

export type PodCertificateProjection = {
  signerName: string
  keyType: string
  maxExpirationSeconds?: number
  credentialBundlePath?: string
  keyPath?: string
  certificateChainPath?: string
  userAnnotations?: Record<string, string>
  user?: number
}

export type PodCondition = {
  type: string
  observedGeneration?: number
  status: string
  lastProbeTime?: string | null
  lastTransitionTime?: string | null
  reason?: string
  message?: string
}

export type PodDNSConfig = {
  nameservers?: string[]
  searches?: string[]
  options?: PodDNSConfigOption[]
}

export type PodDNSConfigOption = {
  name?: string
  value?: string
}

export type PodExtendedResourceClaimStatus = {
  requestMappings: ContainerExtendedResourceRequest[]
  resourceClaimName: string
}

export type PodIP = {
  ip: string
}

export type PodOS = {
  name: string
}

export type PodReadinessGate = {
  conditionType: string
}

export type PodResourceClaim = {
  name: string
  resourceClaimName?: string
  resourceClaimTemplateName?: string
}

export type PodResourceClaimStatus = {
  name: string
  resourceClaimName?: string
}

export type PodSchedulingGate = {
  name: string
}

export type PodSchedulingGroup = {
  podGroupName?: string
}

export type PodSecurityContext = {
  seLinuxOptions?: SELinuxOptions
  windowsOptions?: WindowsSecurityContextOptions
  runAsUser?: number
  runAsGroup?: number
  runAsNonRoot?: boolean
  supplementalGroups?: number[]
  supplementalGroupsPolicy?: string
  fsGroup?: number
  sysctls?: Sysctl[]
  fsGroupChangePolicy?: string
  seccompProfile?: SeccompProfile
  appArmorProfile?: AppArmorProfile
  seLinuxChangePolicy?: string
}

export type PodSpec = {
  volumes?: Volume[]
  initContainers?: Container[]
  containers: Container[]
  ephemeralContainers?: EphemeralContainer[]
  restartPolicy?: string
  terminationGracePeriodSeconds?: number
  activeDeadlineSeconds?: number
  dnsPolicy?: string
  nodeSelector?: Record<string, string>
  serviceAccountName?: string
  serviceAccount?: string
  automountServiceAccountToken?: boolean
  nodeName?: string
  hostNetwork?: boolean
  hostPID?: boolean
  hostIPC?: boolean
  shareProcessNamespace?: boolean
  securityContext?: PodSecurityContext
  imagePullSecrets?: LocalObjectReference[]
  hostname?: string
  subdomain?: string
  affinity?: Affinity
  schedulerName?: string
  tolerations?: Toleration[]
  hostAliases?: HostAlias[]
  priorityClassName?: string
  priority?: number
  dnsConfig?: PodDNSConfig
  readinessGates?: PodReadinessGate[]
  runtimeClassName?: string
  enableServiceLinks?: boolean
  preemptionPolicy?: string
  overhead?: Record<string, string>
  topologySpreadConstraints?: TopologySpreadConstraint[]
  setHostnameAsFQDN?: boolean
  os?: PodOS
  hostUsers?: boolean
  schedulingGates?: PodSchedulingGate[]
  resourceClaims?: PodResourceClaim[]
  resources?: ResourceRequirements
  hostnameOverride?: string
  schedulingGroup?: PodSchedulingGroup
  evictionResponders?: EvictionResponder[]
}

export type PodStatus = {
  observedGeneration?: number
  phase?: string
  conditions?: PodCondition[]
  message?: string
  reason?: string
  nominatedNodeName?: string
  hostIP?: string
  hostIPs?: HostIP[]
  podIP?: string
  podIPs?: PodIP[]
  startTime?: string
  initContainerStatuses?: ContainerStatus[]
  containerStatuses?: ContainerStatus[]
  qosClass?: string
  ephemeralContainerStatuses?: ContainerStatus[]
  resize?: string
  resourceClaimStatuses?: PodResourceClaimStatus[]
  extendedResourceClaimStatus?: PodExtendedResourceClaimStatus
  allocatedResources?: Record<string, string>
  resources?: ResourceRequirements
  nodeAllocatableResourceClaimStatuses?: NodeAllocatableResourceClaimStatus[]
  volumeHealth?: PodVolumeHealth[]
}

export type PodTemplate = {
  kind?: string
  apiVersion?: string
  metadata?: ObjectMeta
  template?: PodTemplateSpec
}

export type PodTemplateSpec = {
  metadata?: ObjectMeta
  spec?: PodSpec
}

export type PodVolumeHealth = {
  name: string
  healthConditions?: VolumeHealthCondition[]
  lastTransitionTime?: string | null
}

export type PortStatus = {
  port: number
  protocol: string
  error?: string
}

export type PortworxVolumeSource = {
  volumeID: string
  fsType?: string
  readOnly?: boolean
}

export type PreferredSchedulingTerm = {
  weight: number
  preference: NodeSelectorTerm
}

export type Probe = {
  exec?: ExecAction
  httpGet?: HTTPGetAction
  tcpSocket?: TCPSocketAction
  grpc?: GRPCAction
  initialDelaySeconds?: number
  timeoutSeconds?: number
  periodSeconds?: number
  successThreshold?: number
  failureThreshold?: number
  terminationGracePeriodSeconds?: number
}

export type ProjectedVolumeSource = {
  sources?: VolumeProjection[] | null
  defaultMode?: number
  defaultUser?: number
}

export type QuobyteVolumeSource = {
  registry: string
  volume: string
  readOnly?: boolean
  user?: string
  group?: string
  tenant?: string
}

export type RBDPersistentVolumeSource = {
  monitors: string[]
  image: string
  fsType?: string
  pool?: string
  user?: string
  keyring?: string
  secretRef?: SecretReference
  readOnly?: boolean
}

export type RBDVolumeSource = {
  monitors: string[]
  image: string
  fsType?: string
  pool?: string
  user?: string
  keyring?: string
  secretRef?: LocalObjectReference
  readOnly?: boolean
}

export type ReplicationController = {
  kind?: string
  apiVersion?: string
  metadata?: ObjectMeta
  spec?: ReplicationControllerSpec
  status?: ReplicationControllerStatus
}

export type ReplicationControllerCondition = {
  type: string
  status: string
  lastTransitionTime?: string | null
  reason?: string
  message?: string
}

export type ReplicationControllerSpec = {
  replicas?: number
  minReadySeconds?: number
  selector?: Record<string, string>
  template?: PodTemplateSpec
}

export type ReplicationControllerStatus = {
  replicas: number
  fullyLabeledReplicas?: number
  readyReplicas?: number
  availableReplicas?: number
  observedGeneration?: number
  conditions?: ReplicationControllerCondition[]
}

export type CoreV1ResourceClaim = {
  name: string
  request?: string
}

export type ResourceFieldSelector = {
  containerName?: string
  resource: string
  divisor?: string
}

export type ResourceHealth = {
  resourceID: string
  health?: string
  message?: string
}

export type ResourceQuota = {
  kind?: string
  apiVersion?: string
  metadata?: ObjectMeta
  spec?: ResourceQuotaSpec
  status?: ResourceQuotaStatus
}

export type ResourceQuotaSpec = {
  hard?: Record<string, string>
  scopes?: string[]
  scopeSelector?: ScopeSelector
}

export type ResourceQuotaStatus = {
  hard?: Record<string, string>
  used?: Record<string, string>
}

export type ResourceRequirements = {
  limits?: Record<string, string>
  requests?: Record<string, string>
  claims?: CoreV1ResourceClaim[]
}

export type ResourceStatus = {
  name: string
  resources?: ResourceHealth[]
}

export type SELinuxOptions = {
  user?: string
  role?: string
  type?: string
  level?: string
}

export type ScaleIOPersistentVolumeSource = {
  gateway: string
  system: string
  secretRef: SecretReference
  sslEnabled?: boolean
  protectionDomain?: string
  storagePool?: string
  storageMode?: string
  volumeName?: string
  fsType?: string
  readOnly?: boolean
}

export type ScaleIOVolumeSource = {
  gateway: string
  system: string
  secretRef: LocalObjectReference
  sslEnabled?: boolean
  protectionDomain?: string
  storagePool?: string
  storageMode?: string
  volumeName?: string
  fsType?: string
  readOnly?: boolean
}

export type ScopeSelector = {
  matchExpressions?: ScopedResourceSelectorRequirement[]
}

export type ScopedResourceSelectorRequirement = {
  scopeName: string
  operator: string
  values?: string[]
}

export type SeccompProfile = {
  type: string
  localhostProfile?: string
}

export type Secret = {
  kind?: string
  apiVersion?: string
  metadata?: ObjectMeta
  immutable?: boolean
  data?: Record<string, string>
  stringData?: Record<string, string>
  type?: string
}

export type SecretEnvSource = {
  name?: string
  optional?: boolean
}

export type SecretKeySelector = {
  name?: string
  key: string
  optional?: boolean
}

export type SecretProjection = {
  name?: string
  items?: KeyToPath[]
  optional?: boolean
}

export type SecretReference = {
  name?: string
  namespace?: string
}

export type SecretVolumeSource = {
  secretName?: string
  items?: KeyToPath[]
  defaultMode?: number
  optional?: boolean
  defaultUser?: number
}

export type SecurityContext = {
  capabilities?: Capabilities
  privileged?: boolean
  seLinuxOptions?: SELinuxOptions
  windowsOptions?: WindowsSecurityContextOptions
  runAsUser?: number
  runAsGroup?: number
  runAsNonRoot?: boolean
  readOnlyRootFilesystem?: boolean
  allowPrivilegeEscalation?: boolean
  procMount?: string
  seccompProfile?: SeccompProfile
  appArmorProfile?: AppArmorProfile
}

export type Service = {
  kind?: string
  apiVersion?: string
  metadata?: ObjectMeta
  spec?: ServiceSpec
  status?: ServiceStatus
}

export type ServiceAccount = {
  kind?: string
  apiVersion?: string
  metadata?: ObjectMeta
  secrets?: ObjectReference[]
  imagePullSecrets?: LocalObjectReference[]
  automountServiceAccountToken?: boolean
}

export type ServiceAccountTokenProjection = {
  audience?: string
  expirationSeconds?: number
  path: string
  user?: number
}

export type ServicePort = {
  name?: string
  protocol?: string
  appProtocol?: string
  port: number
  targetPort?: number | string
  nodePort?: number
}

export type ServiceSpec = {
  ports?: ServicePort[]
  selector?: Record<string, string>
  clusterIP?: string
  clusterIPs?: string[]
  type?: string
  externalIPs?: string[]
  sessionAffinity?: string
  loadBalancerIP?: string
  loadBalancerSourceRanges?: string[]
  externalName?: string
  externalTrafficPolicy?: string
  healthCheckNodePort?: number
  publishNotReadyAddresses?: boolean
  sessionAffinityConfig?: SessionAffinityConfig
  ipFamilies?: string[]
  ipFamilyPolicy?: string
  allocateLoadBalancerNodePorts?: boolean
  loadBalancerClass?: string
  internalTrafficPolicy?: string
  trafficDistribution?: string
}

export type ServiceStatus = {
  loadBalancer?: LoadBalancerStatus
  conditions?: Condition[]
}

export type SessionAffinityConfig = {
  clientIP?: ClientIPConfig
}

export type SleepAction = {
  seconds: number
}

export type StorageOSPersistentVolumeSource = {
  volumeName?: string
  volumeNamespace?: string
  fsType?: string
  readOnly?: boolean
  secretRef?: ObjectReference
}

export type StorageOSVolumeSource = {
  volumeName?: string
  volumeNamespace?: string
  fsType?: string
  readOnly?: boolean
  secretRef?: LocalObjectReference
}

export type Sysctl = {
  name: string
  value: string
}

export type TCPSocketAction = {
  port: number | string
  host?: string
}

export type Taint = {
  key: string
  value?: string
  effect: string
  timeAdded?: string
}

export type Toleration = {
  key?: string
  operator?: string
  value?: string
  effect?: string
  tolerationSeconds?: number
}

export type TopologySelectorLabelRequirement = {
  key: string
  values: string[]
}

export type TopologySelectorTerm = {
  matchLabelExpressions?: TopologySelectorLabelRequirement[]
}

export type TopologySpreadConstraint = {
  maxSkew: number
  topologyKey: string
  whenUnsatisfiable: string
  labelSelector?: LabelSelector
  minDomains?: number
  nodeAffinityPolicy?: string
  nodeTaintsPolicy?: string
  matchLabelKeys?: string[]
}

export type TypedLocalObjectReference = {
  apiGroup?: string | null
  kind: string
  name: string
}

export type TypedObjectReference = {
  apiGroup?: string | null
  kind: string
  name: string
  namespace?: string
}

export type Volume = {
  name: string
  hostPath?: HostPathVolumeSource
  emptyDir?: EmptyDirVolumeSource
  gcePersistentDisk?: GCEPersistentDiskVolumeSource
  awsElasticBlockStore?: AWSElasticBlockStoreVolumeSource
  gitRepo?: GitRepoVolumeSource
  secret?: SecretVolumeSource
  nfs?: NFSVolumeSource
  iscsi?: ISCSIVolumeSource
  glusterfs?: GlusterfsVolumeSource
  persistentVolumeClaim?: PersistentVolumeClaimVolumeSource
  rbd?: RBDVolumeSource
  flexVolume?: FlexVolumeSource
  cinder?: CinderVolumeSource
  cephfs?: CephFSVolumeSource
  flocker?: FlockerVolumeSource
  downwardAPI?: DownwardAPIVolumeSource
  fc?: FCVolumeSource
  azureFile?: AzureFileVolumeSource
  configMap?: ConfigMapVolumeSource
  vsphereVolume?: VsphereVirtualDiskVolumeSource
  quobyte?: QuobyteVolumeSource
  azureDisk?: AzureDiskVolumeSource
  photonPersistentDisk?: PhotonPersistentDiskVolumeSource
  projected?: ProjectedVolumeSource
  portworxVolume?: PortworxVolumeSource
  scaleIO?: ScaleIOVolumeSource
  storageos?: StorageOSVolumeSource
  csi?: CSIVolumeSource
  ephemeral?: EphemeralVolumeSource
  image?: ImageVolumeSource
}

export type VolumeDevice = {
  name: string
  devicePath: string
}

export type VolumeHealthCondition = {
  status: string
  reason: string
  message?: string
}

export type VolumeHealthStatus = {
  healthConditions?: VolumeHealthCondition[]
  lastTransitionTime?: string | null
}

export type VolumeMount = {
  name: string
  readOnly?: boolean
  recursiveReadOnly?: string
  mountPath: string
  subPath?: string
  mountPropagation?: string
  subPathExpr?: string
  bindMountOptions?: string[]
}

export type VolumeMountStatus = {
  name: string
  mountPath: string
  readOnly?: boolean
  recursiveReadOnly?: string
  volumeStatus?: VolumeStatus
}

export type VolumeNodeAffinity = {
  required?: NodeSelector
}

export type VolumeProjection = {
  secret?: SecretProjection
  downwardAPI?: DownwardAPIProjection
  configMap?: ConfigMapProjection
  serviceAccountToken?: ServiceAccountTokenProjection
  clusterTrustBundle?: ClusterTrustBundleProjection
  podCertificate?: PodCertificateProjection
}

export type VolumeResourceRequirements = {
  limits?: Record<string, string>
  requests?: Record<string, string>
}

export type VolumeStatus = {
  image?: ImageVolumeStatus
}

export type VsphereVirtualDiskVolumeSource = {
  volumePath: string
  fsType?: string
  storagePolicyName?: string
  storagePolicyID?: string
}

export type WeightedPodAffinityTerm = {
  weight: number
  podAffinityTerm: PodAffinityTerm
}

export type WindowsSecurityContextOptions = {
  gmsaCredentialSpecName?: string
  gmsaCredentialSpec?: string
  runAsUserName?: string
  hostProcess?: boolean
}

export type Endpoint = {
  addresses: string[]
  conditions?: EndpointConditions
  hostname?: string
  targetRef?: ObjectReference
  deprecatedTopology?: Record<string, string>
  nodeName?: string
  zone?: string
  hints?: EndpointHints
}

export type EndpointConditions = {
  ready?: boolean
  serving?: boolean
  terminating?: boolean
}

export type EndpointHints = {
  forZones?: ForZone[]
  forNodes?: ForNode[]
}

export type DiscoveryV1EndpointPort = {
  name?: string
  protocol?: string
  port?: number
  appProtocol?: string
}

export type EndpointSlice = {
  kind?: string
  apiVersion?: string
  metadata?: ObjectMeta
  addressType: string
  endpoints?: Endpoint[] | null
  ports?: DiscoveryV1EndpointPort[] | null
}

export type ForNode = {
  name: string
}

export type ForZone = {
  name: string
}

export type EventsV1Event = {
  kind?: string
  apiVersion?: string
  metadata?: ObjectMeta
  eventTime?: string | null
  series?: EventsV1EventSeries
  reportingController?: string
  reportingInstance?: string
  action?: string
  reason?: string
  regarding?: ObjectReference
  related?: ObjectReference
  note?: string
  type?: string
  deprecatedSource?: EventSource
  deprecatedFirstTimestamp?: string | null
  deprecatedLastTimestamp?: string | null
  deprecatedCount?: number
}

export type EventsV1EventSeries = {
  count: number
  lastObservedTime?: string | null
}

export type ExemptPriorityLevelConfiguration = {
  nominalConcurrencyShares?: number
  lendablePercent?: number
}

export type FlowDistinguisherMethod = {
  type: string
}

export type FlowSchema = {
  kind?: string
  apiVersion?: string
  metadata?: ObjectMeta
  spec: FlowSchemaSpec
  status?: FlowSchemaStatus
}

export type FlowSchemaCondition = {
  type: string
  status?: string
  lastTransitionTime?: string | null
  reason?: string
  message?: string
}

export type FlowSchemaSpec = {
  priorityLevelConfiguration: PriorityLevelConfigurationReference
  matchingPrecedence?: number
  distinguisherMethod?: FlowDistinguisherMethod
  rules?: PolicyRulesWithSubjects[]
}

export type FlowSchemaStatus = {
  conditions?: FlowSchemaCondition[]
}

export type GroupSubject = {
  name: string
}

export type LimitResponse = {
  type: string
  queuing?: QueuingConfiguration
}

export type LimitedPriorityLevelConfiguration = {
  nominalConcurrencyShares?: number | null
  limitResponse: LimitResponse
  lendablePercent?: number
  borrowingLimitPercent?: number
}

export type NonResourcePolicyRule = {
  verbs: string[]
  nonResourceURLs: string[]
}

export type PolicyRulesWithSubjects = {
  subjects: FlowcontrolV1Subject[]
  resourceRules?: ResourcePolicyRule[]
  nonResourceRules?: NonResourcePolicyRule[]
}

export type PriorityLevelConfiguration = {
  kind?: string
  apiVersion?: string
  metadata?: ObjectMeta
  spec: PriorityLevelConfigurationSpec
  status?: PriorityLevelConfigurationStatus
}

export type PriorityLevelConfigurationCondition = {
  type: string
  status?: string
  lastTransitionTime?: string | null
  reason?: string
  message?: string
}

export type PriorityLevelConfigurationReference = {
  name: string
}

export type PriorityLevelConfigurationSpec = {
  type: string
  limited?: LimitedPriorityLevelConfiguration
  exempt?: ExemptPriorityLevelConfiguration
}

export type PriorityLevelConfigurationStatus = {
  conditions?: PriorityLevelConfigurationCondition[]
}

export type QueuingConfiguration = {
  queues?: number
  handSize?: number
  queueLengthLimit?: number
}

export type ResourcePolicyRule = {
  verbs: string[]
  apiGroups: string[]
  resources: string[]
  clusterScope?: boolean
  namespaces?: string[] | null
}

export type ServiceAccountSubject = {
  namespace: string
  name: string
}

export type FlowcontrolV1Subject = {
  kind: string
  user?: UserSubject
  group?: GroupSubject
  serviceAccount?: ServiceAccountSubject
}

export type UserSubject = {
  name: string
}

export type HTTPIngressPath = {
  path?: string
  pathType: string
  backend: IngressBackend
}

export type HTTPIngressRuleValue = {
  paths: HTTPIngressPath[]
}

export type IPAddress = {
  kind?: string
  apiVersion?: string
  metadata?: ObjectMeta
  spec: IPAddressSpec
}

export type IPAddressSpec = {
  parentRef: ParentReference
}

export type IPBlock = {
  cidr: string
  except?: string[]
}

export type Ingress = {
  kind?: string
  apiVersion?: string
  metadata?: ObjectMeta
  spec?: IngressSpec
  status?: IngressStatus
}

export type IngressBackend = {
  service?: IngressServiceBackend
  resource?: TypedLocalObjectReference
}

export type IngressClass = {
  kind?: string
  apiVersion?: string
  metadata?: ObjectMeta
  spec?: IngressClassSpec
}

export type IngressClassParametersReference = {
  apiGroup?: string
  kind: string
  name: string
  scope?: string | null
  namespace?: string
}

export type IngressClassSpec = {
  controller?: string
  parameters?: IngressClassParametersReference
}

export type IngressLoadBalancerIngress = {
  ip?: string
  hostname?: string
  ports?: IngressPortStatus[]
}

export type IngressLoadBalancerStatus = {
  ingress?: IngressLoadBalancerIngress[]
}

export type IngressPortStatus = {
  port: number
  protocol: string
  error?: string
}

export type IngressRule = {
  host?: string
  http?: HTTPIngressRuleValue
}

export type IngressServiceBackend = {
  name: string
  port?: ServiceBackendPort
}

export type IngressSpec = {
  ingressClassName?: string
  defaultBackend?: IngressBackend
  tls?: IngressTLS[]
  rules?: IngressRule[]
}

export type IngressStatus = {
  loadBalancer?: IngressLoadBalancerStatus
}

export type IngressTLS = {
  hosts?: string[]
  secretName?: string
}

export type NetworkPolicy = {
  kind?: string
  apiVersion?: string
  metadata?: ObjectMeta
  spec?: NetworkPolicySpec
}

export type NetworkPolicyEgressRule = {
  ports?: NetworkPolicyPort[]
  to?: NetworkPolicyPeer[]
}

export type NetworkPolicyIngressRule = {
  ports?: NetworkPolicyPort[]
  from?: NetworkPolicyPeer[]
}

export type NetworkPolicyPeer = {
  podSelector?: LabelSelector
  namespaceSelector?: LabelSelector
  ipBlock?: IPBlock
}

export type NetworkPolicyPort = {
  protocol?: string
  port?: number | string
  endPort?: number
}

export type NetworkPolicySpec = {
  podSelector?: LabelSelector
  ingress?: NetworkPolicyIngressRule[]
  egress?: NetworkPolicyEgressRule[]
  policyTypes?: string[]
}

export type ParentReference = {
  group?: string
  resource: string
  namespace?: string
  name: string
}

export type ServiceBackendPort = {
  name?: string
  number?: number
}

export type ServiceCIDR = {
  kind?: string
  apiVersion?: string
  metadata?: ObjectMeta
  spec?: ServiceCIDRSpec
  status?: ServiceCIDRStatus
}

export type ServiceCIDRSpec = {
  cidrs?: string[]
}

export type ServiceCIDRStatus = {
  conditions?: Condition[]
}

export type Overhead = {
  podFixed?: Record<string, string>
}

export type RuntimeClass = {
  kind?: string
  apiVersion?: string
  metadata?: ObjectMeta
  handler: string
  overhead?: Overhead
  scheduling?: Scheduling
}

export type Scheduling = {
  nodeSelector?: Record<string, string>
  tolerations?: Toleration[]
}

export type PodDisruptionBudget = {
  kind?: string
  apiVersion?: string
  metadata?: ObjectMeta
  spec?: PodDisruptionBudgetSpec
  status?: PodDisruptionBudgetStatus
}

export type PodDisruptionBudgetSpec = {
  minAvailable?: number | string
  selector?: LabelSelector
  maxUnavailable?: number | string
  unhealthyPodEvictionPolicy?: string
}

export type PodDisruptionBudgetStatus = {
  observedGeneration?: number
  disruptedPods?: Record<string, string>
  disruptionsAllowed?: number
  currentHealthy?: number
  desiredHealthy?: number
  expectedPods?: number
  conditions?: Condition[]
}

export type AggregationRule = {
  clusterRoleSelectors?: LabelSelector[]
}

export type ClusterRole = {
  kind?: string
  apiVersion?: string
  metadata?: ObjectMeta
  rules?: PolicyRule[] | null
  aggregationRule?: AggregationRule
}

export type ClusterRoleBinding = {
  kind?: string
  apiVersion?: string
  metadata?: ObjectMeta
  subjects?: RbacV1Subject[]
  roleRef: RoleRef
}

export type PolicyRule = {
  verbs: string[]
  apiGroups?: string[]
  resources?: string[]
  resourceNames?: string[]
  nonResourceURLs?: string[]
}

export type Role = {
  kind?: string
  apiVersion?: string
  metadata?: ObjectMeta
  rules?: PolicyRule[] | null
}

export type RoleBinding = {
  kind?: string
  apiVersion?: string
  metadata?: ObjectMeta
  subjects?: RbacV1Subject[]
  roleRef: RoleRef
}

export type RoleRef = {
  apiGroup?: string
  kind: string
  name: string
}

export type RbacV1Subject = {
  kind: string
  apiGroup?: string
  name: string
  namespace?: string
}

export type AllocatedDeviceStatus = {
  driver: string
  pool: string
  device: string
  shareID?: string
  conditions?: Condition[] | null
  data?: unknown
  networkData?: NetworkDeviceData
}

export type AllocationResult = {
  devices?: DeviceAllocationResult
  nodeSelector?: NodeSelector
  allocationTimestamp?: string
}

export type CELDeviceSelector = {
  expression: string
}

export type CapacityRequestPolicy = {
  default?: string | null
  validValues?: string[]
  validRange?: CapacityRequestPolicyRange
}

export type CapacityRequestPolicyRange = {
  min: string
  max?: string
  step?: string
}

export type CapacityRequirements = {
  requests?: Record<string, string>
}

export type Counter = {
  value: string
}

export type CounterSet = {
  name: string
  counters: Record<string, Counter>
}

export type Device = {
  name: string
  attributes?: Record<string, DeviceAttribute>
  capacity?: Record<string, DeviceCapacity>
  consumesCounters?: DeviceCounterConsumption[]
  nodeName?: string
  nodeSelector?: NodeSelector
  allNodes?: boolean
  taints?: DeviceTaint[]
  bindsToNode?: boolean
  bindingConditions?: string[]
  bindingFailureConditions?: string[]
  allowMultipleAllocations?: boolean
  nodeAllocatableResources?: Record<string, NodeAllocatableResource>
}

export type DeviceAllocationConfiguration = {
  source: string
  requests?: string[]
  opaque?: OpaqueDeviceConfiguration
}

export type DeviceAllocationResult = {
  results?: DeviceRequestAllocationResult[]
  config?: DeviceAllocationConfiguration[]
}

export type DeviceAttribute = {
  int?: number
  bool?: boolean
  string?: string
  version?: string
  ints?: number[]
  bools?: boolean[]
  strings?: string[]
  versions?: string[]
}

export type DeviceCapacity = {
  value: string
  requestPolicy?: CapacityRequestPolicy
}

export type DeviceClaim = {
  requests?: DeviceRequest[] | null
  constraints?: DeviceConstraint[]
  config?: DeviceClaimConfiguration[]
}

export type DeviceClaimConfiguration = {
  requests?: string[]
  opaque?: OpaqueDeviceConfiguration
}

export type DeviceClass = {
  kind?: string
  apiVersion?: string
  metadata?: ObjectMeta
  spec?: DeviceClassSpec
}

export type DeviceClassConfiguration = {
  opaque?: OpaqueDeviceConfiguration
}

export type DeviceClassSpec = {
  selectors?: DeviceSelector[]
  config?: DeviceClassConfiguration[]
  extendedResourceName?: string
}

export type DeviceConstraint = {
  requests?: string[]
  matchAttribute?: string
  distinctAttribute?: string
}

export type DeviceCounterConsumption = {
  counterSet: string
  counters: Record<string, Counter>
  compatibilityGroups?: string[]
}

export type DeviceDerivedAttribute = {
  name: string
  expression: string
}

export type DeviceRequest = {
  name: string
  exactly?: ExactDeviceRequest
  firstAvailable?: DeviceSubRequest[]
}

export type DeviceRequestAllocationResult = {
  request: string
  driver: string
  pool: string
  device: string
  adminAccess?: boolean
  tolerations?: DeviceToleration[]
  bindingConditions?: string[]
  bindingFailureConditions?: string[]
  shareID?: string
  consumedCapacity?: Record<string, string>
  skipNodeOperations?: string[]
}

export type DeviceSelector = {
  cel?: CELDeviceSelector
}

export type DeviceSubRequest = {
  name: string
  deviceClassName: string
  selectors?: DeviceSelector[]
  allocationMode?: string
  count?: number
  tolerations?: DeviceToleration[]
  capacity?: CapacityRequirements
  derivedAttributes?: DeviceDerivedAttribute[]
}

export type DeviceTaint = {
  key: string
  value?: string
  effect: string
  timeAdded?: string
}

export type DeviceTaintRule = {
  kind?: string
  apiVersion?: string
  metadata?: ObjectMeta
  spec: DeviceTaintRuleSpec
  status?: DeviceTaintRuleStatus
}

export type DeviceTaintRuleSpec = {
  deviceSelector?: DeviceTaintSelector
  taint: DeviceTaint
}

export type DeviceTaintRuleStatus = {
  conditions?: Condition[]
}

export type DeviceTaintSelector = {
  driver?: string
  pool?: string
  device?: string
}

export type DeviceToleration = {
  key?: string
  operator?: string
  value?: string
  effect?: string
  tolerationSeconds?: number
}

export type ExactDeviceRequest = {
  deviceClassName: string
  selectors?: DeviceSelector[]
  allocationMode?: string
  count?: number
  adminAccess?: boolean
  tolerations?: DeviceToleration[]
  capacity?: CapacityRequirements
  derivedAttributes?: DeviceDerivedAttribute[]
}

export type NetworkDeviceData = {
  interfaceName?: string
  ips?: string[]
  hardwareAddress?: string
}

export type NodeAllocatableMapping = {
  capacityKey?: string
  capacityMultiplier?: string
  deviceMultiplier?: string
}

export type NodeAllocatableOverhead = {
  perPod?: string
  perContainer?: string
}

export type NodeAllocatableResource = {
  mapping?: NodeAllocatableMapping
  overhead?: NodeAllocatableOverhead
}

export type OpaqueDeviceConfiguration = {
  driver: string
  parameters: unknown
}

export type ResourceClaim = {
  kind?: string
  apiVersion?: string
  metadata?: ObjectMeta
  spec?: ResourceClaimSpec
  status?: ResourceClaimStatus
}

export type ResourceClaimConsumerReference = {
  apiGroup?: string
  resource: string
  name: string
  uid: string
}

export type ResourceClaimSpec = {
  devices?: DeviceClaim
}

export type ResourceClaimStatus = {
  allocation?: AllocationResult
  reservedFor?: ResourceClaimConsumerReference[]
  devices?: AllocatedDeviceStatus[]
}

export type ResourceClaimTemplate = {
  kind?: string
  apiVersion?: string
  metadata?: ObjectMeta
  spec?: ResourceClaimTemplateSpec
}

export type ResourceClaimTemplateSpec = {
  metadata?: ObjectMeta
  spec?: ResourceClaimSpec
}

export type ResourcePool = {
  name: string
  generation: number
  resourceSliceCount: number
}

export type ResourceSlice = {
  kind?: string
  apiVersion?: string
  metadata?: ObjectMeta
  spec: ResourceSliceSpec
}

export type ResourceSliceSpec = {
  driver: string
  pool: ResourcePool
  nodeName?: string
  nodeSelector?: NodeSelector
  allNodes?: boolean
  devices?: Device[]
  perDeviceNodeSelection?: boolean
  sharedCounters?: CounterSet[]
  partitionTypeAttribute?: string
  skipNodeOperations?: string[]
}

export type PriorityClass = {
  kind?: string
  apiVersion?: string
  metadata?: ObjectMeta
  value?: number
  globalDefault?: boolean
  description?: string
  preemptionPolicy?: string
}

export type TopologyConstraint = {
  key: string
}

export type WorkloadPodGroupAllDisruptionMode = object

export type WorkloadPodGroupBasicSchedulingPolicy = object

export type WorkloadPodGroupDisruptionMode = {
  single?: WorkloadPodGroupSingleDisruptionMode
  all?: WorkloadPodGroupAllDisruptionMode
}

export type WorkloadPodGroupGangSchedulingPolicy = {
  minCount?: number
}

export type WorkloadPodGroupResourceClaim = {
  name: string
  resourceClaimName?: string
  resourceClaimTemplateName?: string
}

export type WorkloadPodGroupSchedulingConstraints = {
  topology?: TopologyConstraint[]
}

export type WorkloadPodGroupSchedulingPolicy = {
  basic?: WorkloadPodGroupBasicSchedulingPolicy
  gang?: WorkloadPodGroupGangSchedulingPolicy
}

export type WorkloadPodGroupSingleDisruptionMode = object

export type CSIDriver = {
  kind?: string
  apiVersion?: string
  metadata?: ObjectMeta
  spec: CSIDriverSpec
}

export type CSIDriverSpec = {
  attachRequired?: boolean
  podInfoOnMount?: boolean
  volumeLifecycleModes?: string[]
  storageCapacity?: boolean
  fsGroupPolicy?: string
  tokenRequests?: TokenRequest[]
  requiresRepublish?: boolean
  seLinuxMount?: boolean
  nodeAllocatableUpdatePeriodSeconds?: number
  serviceAccountTokenInSecrets?: boolean
  preventPodSchedulingIfMissing?: boolean
}

export type CSINode = {
  kind?: string
  apiVersion?: string
  metadata?: ObjectMeta
  spec: CSINodeSpec
  status?: CSINodeStatus
}

export type CSINodeDriver = {
  name: string
  nodeID: string
  topologyKeys?: string[] | null
  allocatable?: VolumeNodeResources
}

export type CSINodeSpec = {
  drivers?: CSINodeDriver[] | null
}

export type CSINodeStatus = {
  storageHealth?: StorageHealth[]
}

export type CSIStorageCapacity = {
  kind?: string
  apiVersion?: string
  metadata?: ObjectMeta
  nodeTopology?: LabelSelector
  storageClassName: string
  capacity?: string
  maximumVolumeSize?: string
}

export type StorageClass = {
  kind?: string
  apiVersion?: string
  metadata?: ObjectMeta
  provisioner: string
  parameters?: Record<string, string>
  reclaimPolicy?: string
  mountOptions?: string[]
  allowVolumeExpansion?: boolean
  volumeBindingMode?: string
  allowedTopologies?: TopologySelectorTerm[]
}

export type StorageHealth = {
  name: string
  healthConditions?: StorageHealthCondition[]
}

export type StorageHealthCondition = {
  status: string
  reason: string
  message?: string
  accessMode?: string
  volumeMode?: string
  lastTransitionTime?: string | null
}

export type TokenRequest = {
  audience: string
  expirationSeconds?: number
}

export type VolumeAttachment = {
  kind?: string
  apiVersion?: string
  metadata?: ObjectMeta
  spec: VolumeAttachmentSpec
  status?: VolumeAttachmentStatus
}

export type VolumeAttachmentSource = {
  persistentVolumeName?: string
  inlineVolumeSpec?: PersistentVolumeSpec
}

export type VolumeAttachmentSpec = {
  attacher: string
  source: VolumeAttachmentSource
  nodeName: string
}

export type VolumeAttachmentStatus = {
  attached: boolean
  attachmentMetadata?: Record<string, string>
  attachError?: VolumeError
  detachError?: VolumeError
}

export type VolumeAttributesClass = {
  kind?: string
  apiVersion?: string
  metadata?: ObjectMeta
  driverName: string
  parameters?: Record<string, string>
}

export type VolumeError = {
  time?: string | null
  message?: string
  errorCode?: number
}

export type VolumeNodeResources = {
  count?: number
}

export type StorageVersionMigration = {
  kind?: string
  apiVersion?: string
  metadata?: ObjectMeta
  spec?: StorageVersionMigrationSpec
  status?: StorageVersionMigrationStatus
}

export type StorageVersionMigrationSpec = {
  resource: GroupResource
}

export type StorageVersionMigrationStatus = {
  conditions?: Condition[]
  resourceVersion?: string
}

export type CustomResourceColumnDefinition = {
  name: string
  type: string
  format?: string
  description?: string
  priority?: number
  jsonPath: string
}

export type CustomResourceConversion = {
  strategy: string
  webhook?: WebhookConversion
}

export type CustomResourceDefinition = {
  kind?: string
  apiVersion?: string
  metadata?: ObjectMeta
  spec: CustomResourceDefinitionSpec
  status?: CustomResourceDefinitionStatus
}

export type CustomResourceDefinitionCondition = {
  type: string
  status: string
  lastTransitionTime?: string | null
  reason?: string
  message?: string
  observedGeneration?: number
}

export type CustomResourceDefinitionNames = {
  plural: string
  singular?: string
  shortNames?: string[]
  kind: string
  listKind?: string
  categories?: string[]
}

export type CustomResourceDefinitionSpec = {
  group: string
  names: CustomResourceDefinitionNames
  scope: string
  versions: CustomResourceDefinitionVersion[]
  conversion?: CustomResourceConversion
  preserveUnknownFields?: boolean
}

export type CustomResourceDefinitionStatus = {
  conditions?: CustomResourceDefinitionCondition[] | null
  acceptedNames?: CustomResourceDefinitionNames
  storedVersions?: string[] | null
  observedGeneration?: number
}

export type CustomResourceDefinitionVersion = {
  name: string
  served: boolean
  storage: boolean
  deprecated?: boolean
  deprecationWarning?: string
  schema?: CustomResourceValidation
  subresources?: CustomResourceSubresources
  additionalPrinterColumns?: CustomResourceColumnDefinition[]
  selectableFields?: SelectableField[]
}

export type CustomResourceSubresourceScale = {
  specReplicasPath: string
  statusReplicasPath: string
  labelSelectorPath?: string
}

export type CustomResourceSubresourceStatus = object

export type CustomResourceSubresources = {
  status?: CustomResourceSubresourceStatus
  scale?: CustomResourceSubresourceScale
}

export type CustomResourceValidation = {
  openAPIV3Schema?: JSONSchemaProps
}

export type ExternalDocumentation = {
  description?: string
  url?: string
}

export type JSONSchemaProps = {
  id?: string
  $schema?: string
  $ref?: string
  description?: string
  type?: string
  format?: string
  title?: string
  default?: unknown
  maximum?: number
  exclusiveMaximum?: boolean
  minimum?: number
  exclusiveMinimum?: boolean
  maxLength?: number
  minLength?: number
  pattern?: string
  maxItems?: number
  minItems?: number
  uniqueItems?: boolean
  multipleOf?: number
  enum?: unknown[]
  maxProperties?: number
  minProperties?: number
  required?: string[]
  items?: JSONSchemaProps | JSONSchemaProps[]
  allOf?: JSONSchemaProps[]
  oneOf?: JSONSchemaProps[]
  anyOf?: JSONSchemaProps[]
  not?: JSONSchemaProps
  properties?: Record<string, JSONSchemaProps>
  additionalProperties?: JSONSchemaProps | boolean
  patternProperties?: Record<string, JSONSchemaProps>
  dependencies?: Record<string, JSONSchemaProps | string[]>
  additionalItems?: JSONSchemaProps | boolean
  definitions?: Record<string, JSONSchemaProps>
  externalDocs?: ExternalDocumentation
  example?: unknown
  nullable?: boolean
  'x-kubernetes-preserve-unknown-fields'?: boolean
  'x-kubernetes-embedded-resource'?: boolean
  'x-kubernetes-int-or-string'?: boolean
  'x-kubernetes-list-map-keys'?: string[]
  'x-kubernetes-list-type'?: string
  'x-kubernetes-map-type'?: string
  'x-kubernetes-validations'?: ValidationRule[]
}

export type SelectableField = {
  jsonPath: string
}

export type ApiextensionsV1ServiceReference = {
  namespace: string
  name: string
  path?: string
  port?: number
}

export type ValidationRule = {
  rule: string
  message?: string
  messageExpression?: string
  reason?: string
  fieldPath?: string
  optionalOldSelf?: boolean
}

export type ApiextensionsV1WebhookClientConfig = {
  url?: string
  service?: ApiextensionsV1ServiceReference
  caBundle?: string
}

export type WebhookConversion = {
  clientConfig?: ApiextensionsV1WebhookClientConfig
  conversionReviewVersions: string[]
}

export type Condition = {
  type: string
  status: string
  observedGeneration?: number
  lastTransitionTime: string
  reason: string
  message: string
}

export type FieldSelectorRequirement = {
  key: string
  operator: string
  values?: string[]
}

export type GroupResource = {
  group: string
  resource: string
}

export type LabelSelector = {
  matchLabels?: Record<string, string>
  matchExpressions?: LabelSelectorRequirement[]
}

export type LabelSelectorRequirement = {
  key: string
  operator: string
  values?: string[]
}

export type ManagedFieldsEntry = {
  manager?: string
  operation?: string
  apiVersion?: string
  time?: string
  fieldsType?: string
  fieldsV1?: Record<string, unknown>
  subresource?: string
}

export type ObjectMeta = {
  name?: string
  generateName?: string
  namespace?: string
  selfLink?: string
  uid?: string
  resourceVersion?: string
  generation?: number
  creationTimestamp?: string
  deletionTimestamp?: string
  deletionGracePeriodSeconds?: number
  labels?: Record<string, string>
  annotations?: Record<string, string>
  ownerReferences?: OwnerReference[]
  finalizers?: string[]
  managedFields?: ManagedFieldsEntry[]
}

export type OwnerReference = {
  apiVersion: string
  kind: string
  name: string
  uid: string
  controller?: boolean
  blockOwnerDeletion?: boolean
}

export type APIService = {
  kind?: string
  apiVersion?: string
  metadata?: ObjectMeta
  spec?: APIServiceSpec
  status?: APIServiceStatus
}

export type APIServiceCondition = {
  type: string
  status: string
  lastTransitionTime?: string | null
  reason?: string
  message?: string
}

export type APIServiceSpec = {
  service?: ApiregistrationV1ServiceReference
  group?: string
  version?: string
  insecureSkipTLSVerify?: boolean
  caBundle?: string
  groupPriorityMinimum: number
  versionPriority: number
}

export type APIServiceStatus = {
  conditions?: APIServiceCondition[]
}

export type ApiregistrationV1ServiceReference = {
  namespace?: string
  name?: string
  port?: number
}
